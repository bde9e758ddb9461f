package dev.troupe.coordination;

import static dev.troupe.coordination.CoordinationState.CODEC;

import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Host;
import dev.troupe.consensus.state.PublishingMachine;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.LeaderCommands.Prepared;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.JobPages;
import dev.troupe.core.Bytes;
import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.node.MonotonicClock;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A member's state machine. From feature level 4, it passes the commands that need the calendar or
 * rows to the {@link Preparer}, and answers the queries that need rows.
 */
final class CoordinationMachine extends PublishingMachine<CoordinationState> {

  /** Every {@link Prepared} begins with these bytes, which end with its name. */
  private static final byte[] PREPARED =
      Arrays.copyOf(
          CODEC.bytes(new Prepared(LeaderCommands.Context.NONE, Bytes.NONE)),
          3 + "leader-commands.prepared".length());

  private final MonotonicClock clock;
  private final ClusterCalendar calendar;
  private final RowStore rows;
  private final AppliedState latest;
  private final JobPages pages;
  private final ActorRef<Preparer.Message> preparer;
  private final ActorRef<QueueGauges.Signal> gauges;
  private final ShortLeases shortLeases;

  private final boolean mayUseRows;

  private OpenClaims claims = new OpenClaims();
  private boolean isLeader;
  private long time;
  private long index;

  CoordinationMachine(Host<CoordinationState> host, StateGroup.Hosting hosting) {
    super(host, hosting);
    var system = host.context().getSystem();
    this.clock = host.node().monotonic();
    this.calendar = ClusterCalendar.of(system, host.node());
    calendar.setVoters(Coordination.GROUP, host.settings().founders().voters());
    this.rows = new RowStore(host);
    this.latest = new AppliedState(host.group().empty());
    this.pages = new JobPages(rows, () -> latest.get().state().jobStore());
    this.preparer = Preparer.start(host, latest, rows, calendar);
    this.gauges = QueueGauges.start(host, latest, preparer);
    this.mayUseRows = MovableGroups.get(system).mayUseRows(host);
    this.shortLeases =
        new ShortLeases(CoordinationSettings.from(system.settings().config()).lease());
  }

  @Override
  public boolean allowsIdleHeartbeats() {
    return true;
  }

  @Override
  public boolean needsFastFailover() {
    return shortLeases.mayBeAmong(appliedState().leases());
  }

  @Override
  public void membersAre(Members members) {
    calendar.setVoters(Coordination.GROUP, members.voters());
    publish();
  }

  @Override
  public void leads(boolean leads) {
    isLeader = leads;
    claims = new OpenClaims();
    publish();
    gauges.tell(leads ? QueueGauges.Signal.ELECTED : QueueGauges.Signal.STEPPED_DOWN);
  }

  @Override
  public void timeIs(long now) {
    time = now;
    super.timeIs(now);
    publish();
  }

  @Override
  public byte[] apply(long at, byte[] command) {
    index = at;
    if (!claims.isEmpty()) {
      claims.applied(asSent(command));
    }
    byte[] reply = super.apply(at, command);
    publish();
    return reply;
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    super.restore(snapshot);
    shortLeases.reset();
    publish();
  }

  private void publish() {
    CoordinationState state = appliedState();
    boolean acts = isLeader && state.featureLevel() >= FeatureLevel.LEVEL_4;
    if (latest.set(new AppliedState.View(state, time, clock.nanos(), acts))) {
      preparer.tell(Preparer.Signal.CHANGED);
    }
    rows.follow(acts ? Optional.of(replicaOf(state)) : Optional.empty());
  }

  private RowStore.Replica replicaOf(CoordinationState state) {
    boolean needsRows = mayUseRows && (state.jobStore().isLarge() || state.keyStore().isLarge());
    return new RowStore.Replica(
        state.stored().rows(), needsRows, state.quota().poolBytes() / 16, time);
  }

  private static boolean isPrepared(byte[] command) {
    return command.length > PREPARED.length
        && Arrays.equals(command, 0, PREPARED.length, PREPARED, 0, PREPARED.length);
  }

  @Override
  public byte[] asSent(byte[] command) {
    return isPrepared(command)
        ? Callbacks.call(
            () -> ((Prepared) CODEC.message(command)).command().array(), invalid -> command)
        : command;
  }

  @Override
  public boolean takesOver(ReplicatedLog.Request request, int level) {
    return level >= FeatureLevel.LEVEL_4
        && switch (request) {
          case Propose it -> !isPrepared(it.command().array()) && takesOver(it);
          case Read it -> mayNeedRows(appliedState()) && takesOver(it);
          default -> false;
        };
  }

  private static boolean mayNeedRows(CoordinationState state) {
    return !state.stored().queues().isEmpty() || state.stored().rows().hasDroppedChanges();
  }

  private boolean takesOver(Propose request) {
    CoordinationState state = appliedState();
    var change = (Ask.Change<?>) CODEC.message(request.command().array());
    if (isLeader
        && change instanceof Claims.ClaimMany claim
        && !claims.admits(request, claim, state.jobStore(), clock.nanos())) {
      var none = new Bytes(CODEC.bytes(new Claims.ClaimedMany(List.of())));
      request.replyTo().tell(new ReplicatedLog.Applied(request.id(), index, none));
      return true;
    }
    var needs = new Needs(change);
    for (var source : needs.claims) {
      if (!state.jobStore().readyLoads(source.queue(), source.lanes()).isEmpty()) {
        preparer.tell(new Preparer.Load(source));
      }
    }
    if (needs.isEmpty(state)) {
      return false;
    }
    preparer.tell(new Preparer.Prepare(request, needs));
    return true;
  }

  private boolean takesOver(Read request) {
    Object query = Callbacks.call(() -> CODEC.message(request.query().array()), invalid -> invalid);
    if (query instanceof Requests.FindEnqueued(String key)) {
      reply(request, findEnqueued(key));
      return true;
    } else if (appliedState().stored().queues().isEmpty()) {
      return false;
    }

    if (query instanceof Job.Browse browse) {
      reply(request, pages.page(browse));
    } else if (query instanceof Requests.FindJob(long job)) {
      reply(
          request,
          pages.find(job).thenApply(it -> Requests.JobQueue.of(it, latest.get().state().jobs())));
    }
    return query instanceof Job.Browse || query instanceof Requests.FindJob;
  }

  private CompletionStage<Requests.EnqueuedJob> findEnqueued(String key) {
    var rowKeys = List.of(KeyStore.rowKey(key));
    return rows.read(appliedState().stored().rows(), rowKeys)
        .thenApply(found -> latest.get().state().keyStore().enqueuedJob(key, found.about(rowKeys)));
  }

  private void reply(Read request, CompletionStage<?> result) {
    long at = index;
    result
        .<ReplicatedLog.Reply>thenApply(
            it -> new ReplicatedLog.Value(request.id(), at, new Bytes(CODEC.bytes(it))))
        .exceptionally(
            failure ->
                new ReplicatedLog.Refused(
                    request.id(),
                    "the jobs in the cluster journal cannot be read: "
                        + Callbacks.cause(failure).getMessage()))
        .thenAccept(request.replyTo()::tell);
  }
}

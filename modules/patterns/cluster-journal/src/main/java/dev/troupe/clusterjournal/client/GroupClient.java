package dev.troupe.clusterjournal.client;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.RefusedException;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.replicatedlog.LeaderTracker;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.consensus.replicatedlog.RoutedRequest;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Sends this node's requests to one group. It tracks the leader and retries until it gets a reply,
 * so every request must be idempotent. It does not resend a request that the leader may still be
 * working on, because each copy would add to the load that makes the leader slow.
 */
@API(status = API.Status.INTERNAL)
public final class GroupClient {

  public sealed interface Message {}

  /**
   * A request.
   *
   * @param after {@link #CHANGE} for a write. For a read, as in {@link GroupRequests#read}
   * @param bytes evaluated again for each attempt
   * @param answer completed with the state machine's reply, or with a failure after the timeout
   */
  public record Ask(long after, Supplier<Bytes> bytes, CompletableFuture<Object> answer)
      implements Message {

    public static final long CHANGE = -1;

    boolean isRead() {
      return after != CHANGE;
    }

    boolean needsNoLeader() {
      return after == GroupRequests.LINEARIZABLE || after == GroupRequests.STALE;
    }

    /** Returns whether any member that has applied enough can answer without the leader. */
    boolean allowsAnyMember() {
      return isRead() && after != GroupRequests.LINEARIZABLE;
    }
  }

  private record Answered(Reply reply) implements Message {}

  private record Due(long id, RoutedRequest.Timer timer) implements Message {}

  private static final Duration SEARCH_EVERY = Duration.ofMillis(200);

  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final Placement placement;
  private final int group;

  /** The nodes of the settings, the recorded voters, and any other that was reported to lead. */
  private final SortedSet<NodeId> candidates;

  /** Whether this node has a replica: by the settings at first, then by what a leader reports. */
  private boolean isMember;

  private final Peers<Command> peers;
  private final ActorRef<Reply> replies;
  private final TimerScheduler<Message> timers;
  private final GroupErrors errors;
  private final Map<Long, Pending> pending = new TreeMap<>();
  private long lastId;
  private long lastProbe;

  private final LeaderTracker<NodeId> tracker = new LeaderTracker<>(SEARCH_EVERY, this::witnesses);

  private String lastStatus = "no leader was found";

  public static Behavior<Message> create(
      NodeContext node, ClusterJournalSettings settings, Placement placement, int group) {
    return Actors.withTimers(
        (context, timers) ->
            Behaviors.receiveMessage(
                new GroupClient(node, settings, placement, group, context, timers)::receive));
  }

  private GroupClient(
      NodeContext node,
      ClusterJournalSettings settings,
      Placement placement,
      int group,
      ActorContext<Message> context,
      TimerScheduler<Message> timers) {
    this.replies = context.messageAdapter(Reply.class, Answered::new);
    this.node = node;
    this.settings = settings;
    this.placement = placement;
    this.group = group;
    this.candidates = new TreeSet<>(settings.nodes());
    this.isMember = settings.membersOf(group).contains(node.id());
    tracker.presume(Optional.of(node.id()).filter(any -> isMember));
    this.peers = node.discovery().peers(ReplicatedLog.key(ClusterJournalSettings.group(group)));
    this.timers = timers;
    this.errors = GroupErrors.get(context.getSystem());
    candidates.forEach(peers::find); // starts discovery, so that the first request is not lost
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Ask ask -> begin(measured(ask), node.monotonic().nanos() + settings.timeout().toNanos());
      case Answered(Status status) -> observed(status);
      case Answered(Reply reply) when pending.containsKey(reply.id()) ->
          pending.get(reply.id()).answered(reply);
      case Answered late -> {
        // The request was retried, and another attempt was answered first.
      }
      case Due(long id, var timer) -> pending.get(id).due(timer);
    }
    return Behaviors.same();
  }

  private Ask measured(Ask ask) {
    long start = node.monotonic().nanos();
    ask.answer().whenComplete((answer, failure) -> measure(ask, failure, start));
    return ask;
  }

  private void measure(Ask ask, Throwable failure, long start) {
    String name = ClusterJournalSettings.group(group);
    String type = ask.isRead() ? "Read" : "Write";
    boolean refused = failure instanceof IllegalArgumentException;
    String end = failure == null ? "Answered" : refused ? "Refused" : "Unknown";
    double took = (node.monotonic().nanos() - start) / 1e9;
    node.trace()
        .measure("group-request", "group", name, "request", type, "outcome", end, "seconds", took);
  }

  private void begin(Ask ask, long until) {
    pending.put(++lastId, new Pending(lastId, ask, until));
    pending.get(lastId).start(Duration.ofNanos(Math.max(0, until - node.monotonic().nanos())));
  }

  /** A removed member is not notified, and would delay each read until its retry. */
  private boolean wasRemoved() {
    var voters = placement.layout().voters(group);
    return voters.filter(it -> !it.isEmpty() && !it.contains(node.id().name())).isPresent();
  }

  /** Asks all nodes for the leader at once. In turn, each dead node would cost a timeout. */
  private void search() {
    tracker
        .search(node.monotonic().nanos())
        .forEach(it -> peers.tell(it, new GetStatus(++lastProbe, replies)));
  }

  private SortedSet<NodeId> witnesses() {
    candidates.addAll(placement.voters(group));
    return candidates;
  }

  private void observed(Status status) {
    status.leader().ifPresent(candidates::add);
    if (status.role() == Role.LEADER) {
      isMember = status.members().contains(node.id());
      if (tracker.confirm(status.node(), status.term())) { // the previous leader may never reply
        pending.values().forEach(Pending::leaderChanged);
      }
      pending.values().forEach(it -> it.detectLoss(status));
    }
  }

  private final class Pending extends RoutedRequest<Message> {
    private final long id;
    private final Ask ask;
    private final long until;
    private boolean isFirstAttempt = true;

    /** The target of the last attempt. */
    private Optional<NodeId> target = Optional.empty();

    /** Whether that attempt has been unanswered for longer than is usual. */
    private boolean isOverdue;

    /** Whether the retry interval has passed, and the retry waits for a sign of loss. */
    private boolean isRetryDue;

    /** The last probe that was sent before that attempt. */
    private long precedingProbe;

    /** If that attempt has reached the leader, its log index is no higher than this. */
    private long maxIndex;

    Pending(long id, Ask ask, long until) {
      super(timers, timer -> new Due(id, timer), peers, Optional.of(settings.retryInterval()));
      this.id = id;
      this.ask = ask;
      this.until = until;
    }

    @Override
    protected Optional<ActorRef<Command>> nextContact() {
      // Only the first attempt goes to the local member, which may be far behind.
      boolean isLocal = isFirstAttempt && ask.needsNoLeader() && isMember && !wasRemoved();
      isFirstAttempt = false;
      sent = false;
      target.ifPresent(tracker::suspect);
      target = isLocal ? Optional.of(node.id()) : tracker.leader();
      var member = target.flatMap(peers::find);
      if (member.isEmpty()) {
        search();
      }
      return member;
    }

    @Override
    protected void sendTo(ActorRef<Command> member) {
      if (node.monotonic().nanos() > until) {
        return; // After a pause of this process, a retry can come before the timeout.
      }
      isOverdue = false;
      isRetryDue = false;
      precedingProbe = lastProbe;
      maxIndex = Long.MAX_VALUE;
      Bytes bytes = ask.bytes().get();
      var policy = ask.allowsAnyMember() ? ReadPolicy.LOCAL : ReadPolicy.LINEARIZABLE;
      member.tell(
          ask.isRead()
              ? new Read(id, policy, bytes, replies)
              : new Propose(Propose.NO_SESSION, id, bytes, replies));
    }

    @Override
    protected Optional<Duration> probeInterval() {
      return Optional.of(SEARCH_EVERY);
    }

    @Override
    protected void probe() {
      isOverdue = true;
      search();
    }

    void due(Timer timer) {
      if (timer == Timer.RETRY && sent) {
        isRetryDue = true;
      } else {
        onTimer(timer);
      }
    }

    /**
     * Messages normally arrive in order. So no reply will come once the leader has committed all
     * entries that it had when a later probe arrived. A wrong conclusion only costs a duplicate.
     */
    void detectLoss(Status leader) {
      if (!sent || leader.id() <= precedingProbe) {
        return;
      }
      maxIndex = Math.min(maxIndex, leader.last());
      if (leader.commit() >= maxIndex || !target.equals(Optional.of(leader.node()))) {
        sent = false;
        if (isRetryDue) {
          tryNextContact();
        }
      }
    }

    void leaderChanged() {
      if (isOverdue && !target.equals(tracker.leader())) {
        tryNextContact();
      }
    }

    @Override
    protected void timedOut() {
      String reason =
          "no majority of the group replied within %d ms%s. Last status: %s. %s"
              .formatted(
                  settings.timeout().toMillis(),
                  ask.isRead() ? "" : ", so a write may or may not have been applied",
                  errors.explain(ClusterJournalSettings.group(group), lastStatus),
                  placement.bootstrapObstacle(group).orElse(""));
      end().completeExceptionally(new IllegalStateException(reason));
    }

    void answered(Reply reply) {
      switch (reply) {
        case Applied applied -> complete(applied.result());
        case Value old when ask.allowsAnyMember() && old.index() < ask.after() ->
            retryLinearizably();
        case Value value -> complete(value.result());
        case ReplicatedLog.Refused no when ask.allowsAnyMember() -> retryLinearizably();
        case ReplicatedLog.Refused no when no.lasting() && Code.of(no.why()) != Code.DAMAGED ->
            end().completeExceptionally(new RefusedException(Code.of(no.why()), no.why()));
        case NotLeader(long same, var other) when other.isPresent() && !other.equals(target) -> {
          tracker.presume(other);
          redirect(other);
          target = named;
        }
        default -> {
          lastStatus = GroupErrors.reason(reply);
          sent = false;
          pause();
        }
      }
    }

    /** Retries as a linearizable read, under a new id so that a late stale reply is ignored. */
    private void retryLinearizably() {
      begin(new Ask(GroupRequests.LINEARIZABLE, ask.bytes(), end()), until);
    }

    private void complete(Bytes result) {
      end().complete(Journal.CODEC.message(result.array()));
    }

    private CompletableFuture<Object> end() {
      cancelTimers();
      pending.remove(id);
      return ask.answer();
    }
  }
}

package dev.troupe.consensus.extension;

import dev.troupe.consensus.outcome.KeyedReplies;
import dev.troupe.consensus.outcome.OutcomeLog;
import dev.troupe.consensus.outcome.OutcomeState;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.consensus.rows.RowLog;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.consensus.state.Host;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.TypedMachine;
import dev.troupe.core.Bytes;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A voter's replica of a state machine. It applies outcomes, and leaves all requests to the {@link
 * RecordExecutor}. Below {@link FeatureLevel#LEVEL_3} the log holds commands instead, which the
 * superclass applies. The state that they lead to becomes the first document.
 */
final class RecordReplica<S extends Record> extends TypedMachine<RecordState<S>> {
  /** The first byte of a snapshot with outcomes. That of the former format is 1. */
  private static final int FORMAT = 2;

  /** Each commit copies the document, so its size bounds how many a restart should replay. */
  private static final long MAX_REPLAY_BYTES = 2L << 30;

  /**
   * What the executor sees of its replica.
   *
   * @param seed the state to start the document with, until there is one
   * @param time the group time
   */
  record View<S>(
      OutcomeState state,
      Optional<S> seed,
      List<NodeId> voters,
      SizeLimits sizes,
      long index,
      long time,
      int featureLevel) {}

  private final String group;

  /** Empty if the application has not started the group, so that its classes are unknown. */
  private final Optional<Codec<S>> states;

  private final Trace trace;
  private final BooleanSupplier allowsBootstrap;
  private final Consumer<View<S>> observer;
  private final Consumer<RecordRequest> executor;

  private final Consumer<Optional<RowStore.Replica>> rows;
  private final boolean mayUseRows;
  private OutcomeState outcomes = OutcomeState.EMPTY;
  private List<NodeId> voters = List.of();
  private SizeLimits sizes = SizeLimits.DEFAULT;
  private boolean usesOutcomes;
  private int featureLevel;
  private boolean isLeader;
  private long index;
  private long time;
  private long replayBytes;

  /** Whether this build has read all commands and snapshots of the former format. */
  private boolean hasSeed;

  /** Whether it has skipped such data, and no document has replaced that. Read by any thread. */
  private volatile boolean lacksState;

  private boolean holdsLevel;

  RecordReplica(
      Host<RecordState<S>> host,
      Codec<S> states,
      RowStore rows,
      BooleanSupplier allowsBootstrap,
      Consumer<View<S>> observer,
      Consumer<RecordRequest> executor) {
    this(
        host.group(),
        host.node().trace(),
        Optional.of(states),
        rows::follow,
        MovableGroups.get(host.context().getSystem()).mayUseRows(host),
        allowsBootstrap,
        observer,
        executor);
  }

  /** Returns the replica of a {@link DormantMember}. It sends each request to another leader. */
  static <S extends Record> RecordReplica<S> withoutTypes(
      StateGroup<RecordState<S>> group, Trace trace, BooleanSupplier allowsBootstrap) {
    return new RecordReplica<>(
        group,
        trace,
        Optional.empty(),
        any -> {},
        false,
        allowsBootstrap,
        any -> {},
        it -> it.replyTo().tell(new ReplicatedLog.NotLeader(it.id(), Optional.empty())));
  }

  private RecordReplica(
      StateGroup<RecordState<S>> group,
      Trace trace,
      Optional<Codec<S>> states,
      Consumer<Optional<RowStore.Replica>> rows,
      boolean mayUseRows,
      BooleanSupplier allowsBootstrap,
      Consumer<View<S>> observer,
      Consumer<RecordRequest> executor) {
    super(group, trace);
    this.group = group.name();
    this.states = states;
    this.hasSeed = states.isPresent();
    this.rows = rows;
    this.mayUseRows = mayUseRows;
    this.trace = trace;
    this.allowsBootstrap = allowsBootstrap;
    this.observer = observer;
    this.executor = executor;
  }

  boolean lacksState() {
    return lacksState;
  }

  @Override
  public boolean allowsBootstrap() {
    return allowsBootstrap.getAsBoolean();
  }

  @Override
  public Duration spareLag() {
    return RaftGroup.SPARE_LAG;
  }

  @Override
  public boolean announcesCommitsOnDemand() {
    return true;
  }

  @Override
  public void membersAre(Members members) {
    voters = List.copyOf(members.voters());
    sizes = members.rules().map(it -> SizeLimits.of(it.limits())).orElse(sizes);
    featureLevel = members.featureLevel();
    usesOutcomes = featureLevel >= FeatureLevel.LEVEL_3;
    publish();
  }

  @Override
  public void leads(boolean leads) {
    isLeader = leads;
    publishRows();
  }

  private void publishRows() {
    var keyed = outcomes.replies().keyed();
    long budget = KeyedReplies.budget(sizes.sessionBytes());
    boolean needsRows = mayUseRows && keyed.heap().bytes() > budget;
    rows.accept(
        Optional.of(new RowStore.Replica(keyed.rows(), needsRows, budget, time))
            .filter(any -> isLeader && featureLevel >= FeatureLevel.LEVEL_4));
  }

  /**
   * A state that cannot become a document stays in the former format, so a rollback still works.
   */
  @Override
  public boolean allowsFeatureLevel(int level) {
    if (usesOutcomes || level < FeatureLevel.LEVEL_3) {
      return true;
    }
    return isLeader // only then is the applied state the newest
        && hasSeed
        && !holdsLevel
        && Callbacks.call(
            () -> states.orElseThrow().encode(appliedState().value()) != null,
            failure -> {
              holdsLevel = true;
              trace.emit("state-unstorable", "group", group, "reason", failure.toString());
              return false;
            });
  }

  private void publish() {
    if (usesOutcomes) {
      var seed =
          Optional.of(appliedState().value()).filter(it -> hasSeed && outcomes.revision() == 0);
      observer.accept(new View<>(outcomes, seed, voters, sizes, index, time, featureLevel));
      publishRows();
    }
  }

  @Override
  public boolean needsTime() {
    return usesOutcomes;
  }

  @Override
  public void timeIs(long now) {
    time = now;
    if (nextDue() <= now || outcomes.replies().rows().isPresent()) {
      become(outcomes.at(now));
    }
  }

  @Override
  public long nextDue() {
    return outcomes.replies().nextDue();
  }

  @Override
  public Optional<String> fault(byte[] command, int level) {
    if (level < FeatureLevel.LEVEL_3) {
      return states.isPresent() ? super.fault(command, level) : Optional.empty();
    }
    return envelope(command)
            .filter(it -> level >= FeatureLevel.LEVEL_4 || !(it instanceof RowLog.Command))
            .isPresent()
        ? Optional.empty()
        : Optional.of("not a command of this group");
  }

  private static Optional<Object> envelope(byte[] bytes) {
    return Callbacks.call(
        () -> Optional.of(RecordCodec.ENVELOPES.message(bytes)), e -> Optional.empty());
  }

  private static boolean isEntry(Object envelope) {
    return envelope instanceof OutcomeLog.Entry || envelope instanceof RowLog.Command;
  }

  @Override
  public boolean takesOver(ReplicatedLog.Request request, int level) {
    long session = request instanceof Propose it ? it.session() : RecordRequest.QUERY;
    Bytes bytes = request instanceof Propose it ? it.command() : ((Read) request).query();
    if (level < FeatureLevel.LEVEL_3 && hasSeed
        || session == Propose.NO_SESSION && isEntry(envelope(bytes.array()).orElseThrow())) {
      return false;
    } else if (usesOutcomes) {
      executor.accept(
          new RecordRequest(
              session, request.id(), bytes, request.replyTo(), outcomes.revision(), List.of()));
    } else { // An earlier attempt may be among the commands that are not applied yet.
      request
          .replyTo()
          .tell(new ReplicatedLog.Refused(request.id(), "the replica is not up to date"));
    }
    return true;
  }

  @Override
  public byte[] apply(long at, byte[] command) {
    if (!usesOutcomes) {
      byte[] unknown = RecordCodec.ENVELOPES.bytes(new RecordCodec.Reply(Bytes.NONE));
      replayBytes = MAX_REPLAY_BYTES; // Take a snapshot as soon as there is a document.
      lacksState |= !hasSeed;
      return hasSeed ? readFormer(() -> super.apply(at, command)).orElse(unknown) : unknown;
    }
    index = at;
    Object entry = RecordCodec.ENVELOPES.message(command);
    var next =
        entry instanceof RowLog.Command it
            ? after(it)
            : outcomes.apply((OutcomeLog.Entry) entry, time, sizes.sessionBytes());
    if (next.replies().rows().isEmpty() && hasEvictedKeys(next)) {
      trace.emit("idempotency-keys-evicted", "machine", group);
    }
    replayBytes +=
        (next.revision() - outcomes.revision()) * next.document().map(Bytes::length).orElse(0);
    become(next);
    return Bytes.NONE.array();
  }

  private OutcomeState after(RowLog.Command command) {
    var step = outcomes.replies().keyed().rows().apply(command);
    for (var event : step.events()) {
      var details = new ArrayList<>(event.details());
      details.addAll(List.of("machine", group));
      trace.emit(event.what(), details.toArray());
    }
    return outcomes.with(step.state());
  }

  /** The keys that have expired are gone before an entry is applied. */
  private boolean hasEvictedKeys(OutcomeState next) {
    var order = outcomes.replies().byKey().order();
    return !order.isEmpty()
        && next.replies().byKey().find(order.firstEntry().getValue().key()).isEmpty();
  }

  @Override
  public void continueAfterRestore(long firstToken) {
    become(outcomes.afterRestore(firstToken));
  }

  /** The first commit has the initial state. */
  @Override
  public boolean hasApplicationData() {
    return outcomes.revision() > 1;
  }

  private void become(OutcomeState next) {
    if (next.hasDiverged() != outcomes.hasDiverged()) {
      trace.emit(next.hasDiverged() ? "replica-diverged" : "replica-rebuilt", "group", group);
      replayBytes = MAX_REPLAY_BYTES; // The damage may be in the last snapshot.
    }
    outcomes = next;
    lacksState &= next.document().isEmpty();
    publish();
  }

  /** A later entry may bring the whole document, so unreadable data does not stop the member. */
  private <T> Optional<T> readFormer(Callable<T> read) {
    return Callbacks.call(
        () -> Optional.of(read.call()),
        failure -> {
          hasSeed = false;
          trace.emit("state-unreadable", "group", group, "reason", FailureReporter.reason(failure));
          return Optional.empty();
        });
  }

  @Override
  public boolean wantsSnapshot() {
    return replayBytes >= MAX_REPLAY_BYTES && outcomes.document().isPresent();
  }

  @Override
  public SnapshotWriter beginSnapshot() {
    if (!usesOutcomes && hasSeed) {
      return super.beginSnapshot();
    }
    replayBytes = outcomes.document().isPresent() ? 0 : MAX_REPLAY_BYTES;
    var image = outcomes;
    boolean mayBeEmpty = states.isEmpty() && !lacksState && image.revision() == 0; // a leader's job
    return new SnapshotWriter() {
      @Override
      public void writeTo(OutputStream to) throws IOException {
        to.write(FORMAT);
        CborRecords.WITH_ENTRIES.writeValue(to, image);
      }

      @Override
      public void verify(InputStream written) throws IOException {
        if (written.read() != FORMAT || (read(written).document().isEmpty() && !mayBeEmpty)) {
          throw new IOException("this replica does not have the group's state yet");
        }
      }
    };
  }

  private static OutcomeState read(InputStream snapshot) throws IOException {
    return CborRecords.WITH_ENTRIES.readValue(snapshot, OutcomeState.class).verified();
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    var in = new BufferedInputStream(snapshot);
    in.mark(1);
    int format = in.read();
    if (format == FORMAT) {
      become(read(in));
      return;
    }
    in.reset();
    outcomes = OutcomeState.EMPTY;
    replayBytes = MAX_REPLAY_BYTES;
    if (states.isEmpty()) {
      lacksState = format >= 0; // The snapshot of a leader's job is empty.
      return;
    }
    hasSeed =
        readFormer(
                () -> {
                  super.restore(in);
                  return this;
                })
            .isPresent();
  }
}

package dev.troupe.replication.store;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.replication.store.Replica.Begin;
import dev.troupe.replication.store.Replica.Command;
import dev.troupe.replication.store.Replica.Copied;
import dev.troupe.replication.store.Replica.Event;
import dev.troupe.replication.store.Replica.Fetch;
import dev.troupe.replication.store.Replica.FetchGiven;
import dev.troupe.replication.store.Replica.FetchHashes;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.FetchTombstones;
import dev.troupe.replication.store.Replica.Forget;
import dev.troupe.replication.store.Replica.Given;
import dev.troupe.replication.store.Replica.Leave;
import dev.troupe.replication.store.Replica.Left;
import dev.troupe.replication.store.Replica.Merge;
import dev.troupe.replication.store.Replica.Outdated;
import dev.troupe.replication.store.Replica.PollGiven;
import dev.troupe.replication.store.Replica.Recalled;
import dev.troupe.replication.store.Replica.Settle;
import dev.troupe.replication.store.Replica.TakePage;
import dev.troupe.replication.store.Replica.Update;
import dev.troupe.replication.store.Replica.Updated;
import dev.troupe.replication.store.ReplicaState.Decision;
import dev.troupe.replication.store.Store.CopiesFrom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/** One replica of one partition. It stops if its disk fails. */
final class ReplicaActor extends PersistentActor<Command, Event, ReplicaState> {

  /** How long the actor stays after leaving, to finish deleting its data. */
  private static final Duration DELETION_TIME = Duration.ofSeconds(5);

  /** Less garbage than this many keys of the maximum size is not worth a snapshot. */
  private static final long MIN_GARBAGE_KEYS = 4;

  private final NodeContext node;
  private final ReplicaContext local;
  private final int partition;
  private final List<NodeId> others;
  private final Optional<List<NodeId>> from;

  private final Consumer<CopiesFrom> copying;
  private final ActorContext<Command> context;
  private final RandomGenerator random;
  private final DotRecovery dotRecovery;

  /** Whether commands have to wait until the nodes to copy from are persisted. */
  private boolean isOpening;

  /** Whether this node has stopped being a replica, and is deleting the partition. */
  private boolean isLeaving;

  private long discardedAtSnapshot;

  /**
   * @param others the nodes to copy from if the journal names none
   * @param from the nodes that an empty replica copies from; empty if the ring is fixed
   * @param copying receives the nodes that remain to be copied from
   */
  ReplicaActor(
      ReplicaContext local,
      List<NodeId> others,
      Optional<List<NodeId>> from,
      Consumer<CopiesFrom> copying,
      ActorContext<Command> context) {
    super(
        PersistenceId.of("store", local.node().id() + "/" + local.partition()),
        context,
        local.settings().snapshotEvery(),
        local.plugins());
    this.local = local;
    this.node = local.node();
    this.partition = local.partition();
    this.others = others;
    this.from = from;
    this.copying = copying;
    this.context = context;
    this.random = node.random("store-names");
    this.dotRecovery = new DotRecovery(local, context);
  }

  @Override
  public ReplicaState emptyState() {
    return new ReplicaState(node.id(), others, local.settings().maxSiblingBytes(), this::newName);
  }

  /** The name is random, because a lost disk's names are unknown. No node id contains a tilde. */
  private String newName() {
    return node.id() + "~" + Long.toString(random.nextLong(1L << 40), Character.MAX_RADIX);
  }

  /** If the copier fails, so does this actor. Otherwise the replica would never serve reads. */
  @Override
  protected SignalHandlerBuilder<ReplicaState> onSignals(
      SignalHandlerBuilder<ReplicaState> signals) {
    return onChildTerminated(signals, this::copy, this::failWithChild)
        .onSignal(RecoveryCompleted.class, (state, done) -> open(state));
  }

  /**
   * A new replica may have been one before, and have crashed before it deleted its data. That data
   * looks complete but is stale, so it is kept only if it was copied in the current epoch.
   */
  private void open(ReplicaState state) {
    state.recovered();
    var replicas = local.replicas();
    if (from.isPresent() && !replicas.all().contains(node.id())) {
      return; // It was opened only to delete its data.
    }
    state.forgotten().ifPresent(dotRecovery::begin);
    boolean startsOver = replicas.isNew(node.id()) && state.beganAt() != replicas.epoch();
    isOpening = from.isPresent() && (startsOver || state.isBlank());
    if (isOpening) {
      context.getSelf().tell(new Begin(partition, from.get(), startsOver));
    } else {
      copy(state);
    }
  }

  /** A partition that was handed over needs no older snapshot to fall back to. */
  @Override
  protected void snapshotVerified(long snapshot) {
    if (isLeaving) {
      retention().deleteSnapshots(snapshot - 1);
      retention().deleteEvents(snapshot);
    }
  }

  private void copy(ReplicaState state) {
    if (isLeaving) {
      return;
    }
    copying.accept(new CopiesFrom(partition, state.copying().keySet()));
    if (!state.copying().isEmpty() && context.getChild("copier").isEmpty()) {
      var copier = Copier.create(local, state.copying(), context.getSelf());
      context.watch(context.spawn(copier, "copier"));
    }
  }

  @Override
  protected EventHandler<ReplicaState, Event> applyEvent() {
    return ReplicaState::apply;
  }

  @Override
  public CommandHandler<Command, Event, ReplicaState> commandHandler() {
    return (state, command) ->
        switch (command) {
          case Leave c -> leave(state, c);
          case Command c when isLeaving -> Effect().none();
          case Begin c -> begin(state, c);
          case Command c when isOpening -> Effect().stash();
          case Update c when state.forgotten().filter(dotRecovery::isWorthWaiting).isPresent() ->
              delay(c);
          case Update c -> update(state, c);
          case PollGiven c -> {
            state.forgotten().ifPresent(dotRecovery::poll);
            yield Effect().none();
          }
          case FetchGiven c -> Effect().none().thenReply(c.replyTo(), s -> s.given(c));
          case Recalled c -> {
            dotRecovery.heard(c.page().by());
            yield Effect().persist(state.learnt(c.page().keys()));
          }
          case Merge c -> persistAndReply(state.merge(c), c.replyTo());

          case Fetch c -> Effect().none().thenReply(c.replyTo(), s -> s.fetch(c));
          case FetchPage c -> Effect().none().thenReply(c.replyTo(), s -> s.page(c));
          case TakePage c -> persistAndReply(state.take(c), c.replyTo());

          case FetchHashes c -> Effect().none().thenReply(c.replyTo(), s -> s.hashes(c));
          case Settle c -> persistAndReply(state.settle(c), c.replyTo());
          case FetchTombstones c -> persistAndReply(state.tombstones(c), c.replyTo());
          case Forget c -> persistAndReply(state.forget(c), c.replyTo());
        };
  }

  private Effect<Event, ReplicaState> begin(ReplicaState state, Begin c) {
    isOpening = false;
    return Effect()
        .persist(state.begin(c, local.replicas().epoch()))
        .thenRun(this::copy)
        .thenUnstashAll();
  }

  private Effect<Event, ReplicaState> leave(ReplicaState state, Leave c) {
    isLeaving = true;
    context.getChild("copier").ifPresent(context::stop);
    return state.isBlank()
        ? Effect().stop()
        : Effect()
            .persist((Event) new Left())
            .thenRun(now -> context.scheduleOnce(DELETION_TIME, context.getSelf(), c));
  }

  /** Persists the events, and only then replies. */
  private <R> Effect<Event, ReplicaState> persistAndReply(
      Decision<R> decision, ActorRef<R> replyTo) {
    return Effect()
        .persist(decision.events())
        .thenRun(
            state -> {
              trace(state, decision.reply());
              replyTo.tell(decision.reply());
            });
  }

  /** Makes the coordinator retry shortly, at another replica if there is one. */
  private Effect<Event, ReplicaState> delay(Update c) {
    var outdated = new Outdated(c.request(), node.id(), local.replicas().epoch());
    return Effect().reply(c.replyTo(), outdated);
  }

  /** Announces the dot early where that is safe, so that all replicas write in parallel. */
  private Effect<Event, ReplicaState> update(ReplicaState state, Update c) {
    var decision = state.update(c, dotRecovery.isOver());
    if (!c.early()
        || !(decision.reply() instanceof Updated(var request, var by, var dot, var next))
        || !state.mayAnnounce(dot)) {
      return persistAndReply(decision, c.replyTo());
    }
    trace(state, decision.reply());
    c.replyTo().tell(new Given(request, by, dot, next));
    return Effect().persist(decision.events()).thenReply(c.replyTo(), now -> decision.reply());
  }

  private void trace(ReplicaState now, Object reply) {
    if (reply instanceof Updated(var request, var by, var dot, var state)) {
      node.trace()
          .emit(
              "dot-given",
              "partition",
              partition,
              "dot",
              dot.toString(),
              "siblings",
              state.versions().size());
    } else if (reply instanceof Copied copied && copied.all()) {
      copying.accept(new CopiesFrom(partition, now.copying().keySet()));
      if (now.copying().isEmpty()) {
        node.trace().emit("partition-copied", "partition", partition);
      }
    }
  }

  /**
   * Also takes a snapshot once there is more garbage than live data, so that overwritten and
   * deleted values leave the disk however few events follow them.
   */
  @Override
  public boolean shouldSnapshot(ReplicaState state, Event event, long sequenceNr) {
    long garbage = state.discardedBytes() - discardedAtSnapshot;
    boolean isDue =
        super.shouldSnapshot(state, event, sequenceNr)
            || event instanceof Left
            || garbage
                > Math.max(
                    state.liveBytes(), MIN_GARBAGE_KEYS * local.settings().maxSiblingBytes());
    if (isDue) {
      discardedAtSnapshot = state.discardedBytes();
    }
    return isDue;
  }

  @Override
  public SnapshotAdapter<ReplicaState> snapshotAdapter() {
    return snapshotsAs(
        ReplicaSnapshot.class, ReplicaState::snapshot, snapshot -> emptyState().restore(snapshot));
  }
}

package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.Internal.Recovered;
import dev.troupe.consensus.replicatedlog.Internal.SnapshotFailed;
import dev.troupe.consensus.replicatedlog.Internal.SnapshotSaved;
import dev.troupe.consensus.replicatedlog.Internal.Stored;
import dev.troupe.core.retention.PersistentActor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/**
 * Persists a member's events. It writes each batch with one fsync and acknowledges it, and makes no
 * protocol decisions.
 *
 * <p>Snapshots are saved concurrently with further batches. Once a snapshot is durable, the events
 * before the <em>previous</em> snapshot are deleted. If the newest snapshot is damaged, the
 * previous one and the later events therefore give the same state.
 */
final class LogStore extends PersistentActor<LogStore.Message, Event, StoredLog> {

  sealed interface Message {}

  /**
   * @param upTo the number of the last event
   * @param keep the snapshot that an {@link Event.Compacted} in this batch refers to
   */
  record Store(long upTo, List<Event> events, Optional<Taken> keep) implements Message {}

  /**
   * A snapshot is durable.
   *
   * @param sequenceNr the sequence number of the last event that it covers
   */
  record Saved(long sequenceNr, Snapshot snapshot) implements Message {}

  private record Open() implements Message {}

  private final String journalPlugin;
  private final String snapshotPlugin;
  private final ActorContext<Message> context;
  private final ActorRef<ReplicatedLog.Command> replicator;

  /** Creates a store that recovers as soon as the incarnation is known. */
  static Behavior<Store> create(
      CompletableFuture<Incarnation> incarnation,
      String node,
      String journalPlugin,
      String snapshotPlugin,
      ActorRef<ReplicatedLog.Command> replicator) {
    Behavior<Message> store =
        Behaviors.setup(
            context ->
                new LogStore(
                    context,
                    incarnation.resultNow().persistenceId(node),
                    journalPlugin,
                    snapshotPlugin,
                    replicator));
    Behavior<Message> waiting =
        Behaviors.setup(
            context -> {
              context.pipeToSelf(incarnation, (known, never) -> new Open());
              return Behaviors.receive(Message.class).onMessage(Open.class, open -> store).build();
            });
    return (incarnation.isDone() ? store : waiting).narrow();
  }

  private LogStore(
      ActorContext<Message> context,
      PersistenceId id,
      String journalPlugin,
      String snapshotPlugin,
      ActorRef<ReplicatedLog.Command> replicator) {
    super(id, context, NO_SNAPSHOTS);
    this.journalPlugin = journalPlugin;
    this.snapshotPlugin = snapshotPlugin;
    this.context = context;
    this.replicator = replicator;
  }

  @Override
  public String journalPluginId() {
    return journalPlugin;
  }

  @Override
  public String snapshotPluginId() {
    return snapshotPlugin;
  }

  @Override
  public StoredLog emptyState() {
    return new StoredLog();
  }

  @Override
  protected EventHandler<StoredLog, Event> applyEvent() {
    return StoredLog::apply;
  }

  @Override
  public CommandHandler<Message, Event, StoredLog> commandHandler() {
    return (log, message) ->
        switch (message) {
          case Open() -> Effect().unhandled();
          case Store batch -> store(batch);
          case Saved(long sequenceNr, Snapshot snapshot) -> {
            log.compactTo(snapshot);
            retention().saved(sequenceNr, lastSequenceNumber(context));
            replicator.tell(new SnapshotSaved(snapshot.index()));
            yield Effect().none();
          }
        };
  }

  private Effect<Event, StoredLog> store(Store batch) {
    return Effect()
        .persist(batch.events())
        .thenRun(
            log -> {
              replicator.tell(new Stored(batch.upTo()));
              toSave(batch).ifPresent(snapshot -> save(log, snapshot));
            });
  }

  /** Returns the batch's newest snapshot, which may be one that was installed from the leader. */
  private static Optional<Taken> toSave(Store batch) {
    Optional<Taken> newest = batch.keep();
    for (Event event : batch.events()) {
      if (event instanceof Event.Installed(Snapshot installed)
          && newest.stream().allMatch(taken -> taken.index() < installed.index())) {
        newest = Optional.of(Taken.of(installed));
      }
    }
    return newest;
  }

  private void save(StoredLog log, Taken snapshot) {
    long sequenceNr = lastSequenceNumber(context);
    ActorRef<Message> self = context.getSelf();
    var saving =
        SnapshotSaver.create(
            persistenceId(),
            snapshotPlugin,
            sequenceNr,
            log.image(),
            snapshot,
            saved -> self.tell(new Saved(sequenceNr, saved)),
            replicator);
    context.watch(context.spawnAnonymous(saving, DispatcherSelector.blocking()));
  }

  @Override
  protected SignalHandlerBuilder<StoredLog> onSignals(SignalHandlerBuilder<StoredLog> signals) {
    return onChildTerminated(
            signals,
            log -> {}, // the saver has reported its result
            cause -> replicator.tell(new SnapshotFailed(cause.toString())))
        .onSignal(RecoveryCompleted.instance(), log -> replicator.tell(new Recovered(log.image())));
  }

  @Override
  public SnapshotAdapter<StoredLog> snapshotAdapter() {
    return snapshotsAs(StoredLog.Image.class, StoredLog::image, StoredLog::of);
  }
}

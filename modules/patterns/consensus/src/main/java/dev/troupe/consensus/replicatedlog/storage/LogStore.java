package dev.troupe.consensus.replicatedlog.storage;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.consensus.replicatedlog.Internal;
import dev.troupe.consensus.replicatedlog.Internal.Loss;
import dev.troupe.consensus.replicatedlog.Internal.Recovered;
import dev.troupe.consensus.replicatedlog.Internal.SnapshotFailed;
import dev.troupe.consensus.replicatedlog.Internal.SnapshotSaved;
import dev.troupe.consensus.replicatedlog.Internal.Stored;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.consensus.replicatedlog.Taken;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.pekko.PluginAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apiguardian.api.API;

/**
 * Persists a member's events. It writes each batch with one fsync and acknowledges it, and makes no
 * protocol decisions.
 *
 * <p>It talks to the plugins directly. A persistent actor would queue for one of Pekko's recovery
 * permits, which the application's actors may all hold while they wait for this log.
 *
 * <p>Snapshots are saved concurrently with further batches. Once a snapshot is durable, the events
 * before the <em>previous</em> snapshot are deleted. If the newest snapshot is damaged, the
 * previous one and the later events therefore give the same state. Older events stay only while a
 * lagging member needs them.
 */
@API(status = API.Status.INTERNAL)
public final class LogStore {

  public sealed interface Message {}

  /**
   * @param upTo the number of the last event
   * @param keep the snapshot that an {@link Event.Compacted} in this batch refers to
   */
  public record Store(long upTo, List<Event> events, Optional<Taken> keep) implements Message {}

  /**
   * A snapshot is durable.
   *
   * @param sequenceNr the sequence number of the last event that it covers
   */
  record Saved(long sequenceNr, Snapshot snapshot) implements Message {}

  /** Keeps the entries from each of these indexes on, unless they are larger than the bound. */
  public record Retain(List<Long> needed, long maxBytes) implements Message {
    public static final Retain NOTHING = new Retain(List.of(), 0);
  }

  public record Read(Effect.Load range, ActorRef<? super Internal.Loaded> replyTo)
      implements Message {}

  private record Open() implements Message {}

  private record TimedOut() {}

  private static final String READER = "reader-";

  private final PersistenceId id;

  private final ActorContext<Object> context;
  private final ActorRef<ReplicatedLog.Command> replicator;
  private final PluginAccess plugins;

  private final LogPages pages = new LogPages();
  private Retain retain = Retain.NOTHING;
  private StoredLog log = new StoredLog();
  private Loss loss = Loss.NONE;
  private String writer;

  /** The batch in flight. The replicator sends the next one after the acknowledgement. */
  private Store writing;

  /** The log is compacted between batches, so that this delays no acknowledgement in flight. */
  private final List<Saved> deferred = new ArrayList<>();

  /** The sequence number of the last event that was replayed or sent to the journal. */
  private long sequenceNr;

  /** The sequence number of the newest intact snapshot. */
  private long snapshotNr;

  /** The sequence number of the snapshot before it. A recovery needs no event up to this one. */
  private long fallbackNr;

  private long deletedTo;
  private long reads;

  /** Creates a store that recovers as soon as the incarnation is known. */
  public static Behavior<Message> create(
      CompletableFuture<Incarnation> incarnation,
      String node,
      String journalPlugin,
      String snapshotPlugin,
      ActorRef<ReplicatedLog.Command> replicator) {
    Behavior<Object> store =
        Behaviors.setup(
            context -> {
              var id = incarnation.resultNow().persistenceId(node);
              return Behaviors.receiveMessage(
                  new LogStore(context, id, journalPlugin, snapshotPlugin, replicator)::recover);
            });
    Behavior<Object> waiting =
        Behaviors.setup(
            context -> {
              context.pipeToSelf(incarnation, (known, never) -> new Open());
              return Behaviors.receive(Object.class).onMessage(Open.class, open -> store).build();
            });
    return Behaviors.supervise(incarnation.isDone() ? store : waiting)
        .onFailure(PluginAccess.FAILURE, SupervisorStrategy.stop())
        .narrow();
  }

  private LogStore(
      ActorContext<Object> context,
      PersistenceId id,
      String journalPlugin,
      String snapshotPlugin,
      ActorRef<ReplicatedLog.Command> replicator) {
    this.id = id;
    this.context = context;
    this.replicator = replicator;
    this.plugins = PluginAccess.of(context, id.id(), journalPlugin, snapshotPlugin);
    var config = PluginAccess.journalConfig(context, journalPlugin);
    context.setReceiveTimeout(config.getDuration("recovery-event-timeout"), new TimedOut());
    plugins.loadSnapshot();
  }

  private Behavior<Object> recover(Object message) {
    switch (PluginAccess.translate(message)) {
      case PluginAccess.SnapshotLoaded loaded -> {
        if (loaded.snapshot().isPresent()) {
          log = StoredLog.of((StoredLog.Image) loaded.snapshot().get().snapshot());
          snapshotNr = loaded.snapshot().get().metadata().sequenceNr();
          sequenceNr = snapshotNr;
        }
        plugins.replay(sequenceNr + 1, Long.MAX_VALUE);
      }
      case PluginAccess.Replayed replayed -> replay(replayed.event());
      case PluginAccess.ReplayCompleted done -> {
        return recovered(done.highestSequenceNr());
      }
      case PluginAccess.Failed failed -> throw failure(failed.action(), failed.cause());
      case TimedOut() ->
          throw failure("recover", new TimeoutException("no reply within recovery-event-timeout"));
      default -> {
        return Behaviors.unhandled();
      }
    }
    return Behaviors.same();
  }

  /**
   * Skips the events after a gap. A member that has noticed a loss continues from the intact
   * prefix, and marks that with another gap and an {@link Event.Identified}.
   */
  private void replay(PersistentRepr event) {
    if (event.sequenceNr() != sequenceNr + 1) {
      loss = event.payload() instanceof Event.Identified ? Loss.NONE : Loss.SNAPSHOT;
    }
    sequenceNr = event.sequenceNr();
    if (loss == Loss.NONE) {
      apply(event);
    }
  }

  private void apply(PersistentRepr event) {
    pages.add(event.sequenceNr(), (Event) event.payload(), log);
    log.apply((Event) event.payload());
  }

  private Behavior<Object> recovered(long highest) {
    context.cancelReceiveTimeout();
    if (loss == Loss.NONE && highest != sequenceNr) {
      loss = Loss.LAST_EVENTS;
    }
    if (loss != Loss.NONE) {
      sequenceNr = Math.max(sequenceNr, highest) + 1;
    }
    writer = "after-" + sequenceNr; // Pekko's replay filter discards a writer that returns
    replicator.tell(new Recovered(log.image(), sequenceNr, loss));
    return Behaviors.receive(Object.class)
        .onAnyMessage(this::receive)
        .onSignal(Terminated.class, this::childStopped)
        .build();
  }

  private Behavior<Object> receive(Object message) {
    switch (PluginAccess.translate(message)) {
      case Store batch -> store(batch);
      case Read(var range, var replyTo) ->
          context.watch(
              context.spawn(
                  pages.reader(range, plugins, replyTo),
                  READER + ++reads,
                  DispatcherSelector.sameAsParent()));
      case Retain next -> {
        retain = next;
        deleteEvents();
      }
      case PluginAccess.Written written -> written(written.event());
      case Saved saved when writing != null -> deferred.add(saved);
      case Saved saved -> {
        log.compactTo(saved.snapshot());
        deleteBefore(saved.sequenceNr());
        replicator.tell(new SnapshotSaved(saved.snapshot().index()));
      }
      case PluginAccess.Failed failed -> throw failure(failed.action(), failed.cause());
      case PluginAccess.Rejected rejected ->
          throw new EventRejectedException(id, rejected.sequenceNr(), rejected.cause());
      default -> {
        // The summary of a write, or the result of a deletion. The next one covers a failed one.
      }
    }
    return Behaviors.same();
  }

  private RuntimeException failure(String action, Throwable cause) {
    return PluginAccess.failure(
        "Could not %s the Raft log %s: %s".formatted(action, id.id(), cause.getMessage()), cause);
  }

  private void store(Store batch) {
    writing = batch;
    var events = new ArrayList<PersistentRepr>();
    if (loss != Loss.NONE) { // atomic with the first batch, which has the new identity
      events.add(numbered(new Event.Identified(log.image().identity())));
      loss = Loss.NONE;
    }
    batch.events().forEach(event -> events.add(numbered(event)));
    plugins.writeAtomically(events);
  }

  private PersistentRepr numbered(Event event) {
    return PersistentRepr.apply(event, ++sequenceNr, id.id(), "", false, null, writer);
  }

  private void written(PersistentRepr event) {
    apply(event);
    if (event.sequenceNr() == sequenceNr) {
      replicator.tell(new Stored(writing.upTo()));
      toSave(writing).ifPresent(this::save);
      writing = null;
      deferred.forEach(this::receive);
      deferred.clear();
    }
  }

  /**
   * Deletes what precedes the previous snapshot, unless a newer snapshot has overtaken this one.
   */
  private void deleteBefore(long saved) {
    if (saved > snapshotNr && snapshotNr > 0) {
      plugins.deleteSnapshots(0, snapshotNr - 1);
      fallbackNr = snapshotNr;
      deleteEvents();
    }
    snapshotNr = Math.max(snapshotNr, saved);
  }

  private void deleteEvents() {
    long upTo = pages.release(fallbackNr, retain.needed(), retain.maxBytes());
    if (upTo > deletedTo) {
      deletedTo = upTo;
      plugins.deleteEvents(upTo);
    }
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

  private void save(Taken snapshot) {
    long covered = sequenceNr;
    pages.closePage();
    ActorRef<Object> self = context.getSelf();
    Consumer<Snapshot> onSaved = saved -> self.tell(new Saved(covered, saved));
    var saving = SnapshotSaver.create(plugins, covered, log.image(), snapshot, onSaved, replicator);
    context.watch(context.spawnAnonymous(saving, OwnThreads.FILES));
  }

  private Behavior<Object> childStopped(Terminated child) {
    if (child instanceof ChildFailed failed) {
      if (child.getRef().path().name().startsWith(READER)) {
        throw failure("read", failed.cause());
      }
      replicator.tell(new SnapshotFailed(failed.cause().toString()));
    }
    return Behaviors.same();
  }
}

package dev.troupe.core.retention;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;
import org.apiguardian.api.API;

/**
 * The base of Troupe's event-sourced actors. It takes a snapshot at intervals, reads it back, and
 * only then lets {@link Retention} delete older events and snapshots. It drops no message while it
 * writes.
 */
@API(status = API.Status.INTERNAL)
public abstract class PersistentActor<C, E, S> extends EventSourcedBehavior<C, E, S> {

  /** The snapshot interval of an actor that takes no snapshots. */
  protected static final long NO_SNAPSHOTS = Long.MAX_VALUE;

  /** The size below which a snapshot is cheap, however often it is taken. */
  private static final long SMALL_STATE = 1000;

  private final ActorContext<?> context;
  private final long snapshotEvery;
  private final Plugins plugins;
  private Retention retention;

  /**
   * @param snapshotEvery the number of events between two snapshots of a small state
   */
  protected PersistentActor(PersistenceId id, ActorContext<?> context, long snapshotEvery) {
    this(id, context, snapshotEvery, Plugins.DEFAULT);
  }

  protected PersistentActor(
      PersistenceId id, ActorContext<?> context, long snapshotEvery, Plugins plugins) {
    super(id);
    this.plugins = plugins;
    this.context = context;
    this.snapshotEvery = snapshotEvery;
  }

  /** Returns the function that applies an event to the state. */
  protected abstract EventHandler<S, E> applyEvent();

  /** Adds this actor's signal handlers. {@code SnapshotCompleted} is already handled. */
  protected SignalHandlerBuilder<S> onSignals(SignalHandlerBuilder<S> signals) {
    return signals;
  }

  /**
   * Adds the handlers for watched children. Use this instead of one handler per signal: in this
   * builder the last match wins, so one for {@code Terminated} would hide {@code ChildFailed}.
   */
  protected final SignalHandlerBuilder<S> onChildTerminated(
      SignalHandlerBuilder<S> signals, Consumer<S> stopped, Consumer<Throwable> failed) {
    return signals.onSignal(
        Terminated.class,
        (state, child) -> {
          if (child instanceof ChildFailed failure) {
            failed.accept(failure.cause());
          } else {
            stopped.accept(state);
          }
        });
  }

  /** Fails this actor because a child failed. */
  protected final void failWithChild(Throwable cause) {
    throw new IllegalStateException("a child of " + context.getSelf().path() + " failed", cause);
  }

  /** Whether the events stay after a snapshot, because others read them. */
  protected boolean keepsEvents() {
    return false;
  }

  /** Called when a snapshot has been saved and read back. */
  protected void snapshotVerified(long sequenceNr) {
    // Most actors need only the deletions of Retention.
  }

  /** Returns this actor's retention, for deletions beyond the regular ones. */
  protected final Retention retention() {
    if (retention == null) { // not in the constructor, since subclasses choose the plugins
      retention = newRetention();
    }
    return retention;
  }

  /** Returns a retention with this actor's settings, for a behavior that wraps it. */
  public final Retention newRetention() {
    return new Retention(
        persistenceId(), context, journalPluginId(), snapshotPluginId(), keepsEvents());
  }

  /** Returns an adapter for a state whose snapshot is an object of another type. */
  protected final <T> SnapshotAdapter<S> snapshotsAs(
      Class<T> type, Function<S, T> write, Function<T, S> read) {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(S state) {
        return write.apply(state);
      }

      @Override
      public S fromJournal(Object snapshot) {
        return read.apply(type.cast(snapshot));
      }
    };
  }

  @Override
  public String journalPluginId() {
    return plugins().journal();
  }

  @Override
  public String snapshotPluginId() {
    return plugins().snapshots();
  }

  /** The embedded plugins are the default if the application has configured none. */
  private Plugins plugins() {
    var config = context.getSystem().settings().config();
    boolean hasNoDefault =
        config.getString("pekko.persistence.journal.plugin").isEmpty()
            && config.hasPath("troupe.journal.class");
    return plugins.equals(Plugins.DEFAULT) && hasNoDefault ? Plugins.EMBEDDED : plugins;
  }

  @Override
  public final EventHandler<S, E> eventHandler() {
    return retention().counting(applyEvent());
  }

  @Override
  public final SignalHandler<S> signalHandler() {
    return onSignals(
            retention().on(newSignalHandlerBuilder(), snapshotAdapter(), this::snapshotVerified))
        .build();
  }

  @Override
  public boolean shouldSnapshot(S state, E event, long sequenceNr) {
    return isSnapshotDue(sequenceNr, size(state));
  }

  /**
   * Returns the size of the state, as the number of events that cost about as much to write. If the
   * state is unbounded, an event must add at most 1.
   */
  protected long size(S state) {
    return 0;
  }

  /**
   * Returns whether a state of this {@link #size} takes a snapshot at this event. The interval
   * grows with the state, so that the cost per event stays constant. It grows by doubling, so that
   * a growing state cannot keep moving its next snapshot ahead.
   */
  public final boolean isSnapshotDue(long sequenceNr, long size) {
    long factor = Long.highestOneBit(Math.max(1, size / Math.max(snapshotEvery, SMALL_STATE)));
    return sequenceNr % (snapshotEvery * factor) == 0;
  }

  /**
   * Pekko's default stash drops messages beyond 4,096 during a write, including the actor's own
   * timer messages. Each actor bounds its requests in flight instead.
   */
  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(Integer.MAX_VALUE);
  }
}

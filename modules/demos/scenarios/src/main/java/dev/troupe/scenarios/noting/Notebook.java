package dev.troupe.scenarios.noting;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink.Delivery;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.DeleteEventsCompleted;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * A typical event-sourced actor. Its events are notes, tagged with the notebook's name, and it
 * deletes old events after a snapshot.
 */
public final class Notebook extends EventSourcedBehavior<Notebook.Command, Notebook.Event, Notes> {

  /** The number of notes between two snapshots. Two snapshots are kept. */
  private static final int EVERY = 20;

  public sealed interface Command {}

  /** Persists the notes atomically. */
  public record Note(List<Event> notes, ActorRef<Answer> replyTo) implements Command {}

  public record Look(ActorRef<Answer> replyTo) implements Command {}

  /** Persists the number of a page from another node, unless it is a duplicate. */
  public record Hear(Delivery told) implements Command {}

  public sealed interface Answer {}

  /** The notes are durable. */
  public record Noted(Notes notes) implements Answer {}

  /** The journal rejected the notes. */
  public record Refused() implements Answer {}

  public record Seen(Notes notes) implements Answer {}

  /**
   * A note.
   *
   * @param offset its offset in the source journal, if it is a copy in a view
   */
  public record Event(long number, long offset) implements Wire {}

  private final String name;
  private final NodeContext node;
  private final boolean snapshots;
  private Optional<ActorRef<Answer>> waiting = Optional.empty();
  private long replayed;

  /**
   * @param snapshots whether it takes snapshots, or replays its whole history at each start
   */
  public static Behavior<Command> create(NodeContext node, String name, boolean snapshots) {
    return Behaviors.supervise(
            Behaviors.<Command>setup(context -> new Notebook(node, name, snapshots)))
        .onFailure(
            EventRejectedException.class, SupervisorStrategy.restart().withLoggingEnabled(false));
  }

  private Notebook(NodeContext node, String name, boolean snapshots) {
    super(PersistenceId.of(name, node.id().name()));
    this.name = name;
    this.node = node;
    this.snapshots = snapshots;
  }

  @Override
  public Notes emptyState() {
    return Notes.NONE;
  }

  @Override
  public CommandHandler<Command, Event, Notes> commandHandler() {
    return (notes, command) ->
        switch (command) {
          case Note(List<Event> some, ActorRef<Answer> replyTo) -> {
            waiting = Optional.of(replyTo);
            yield Effect().persist(some).thenReply(replyTo, Noted::new);
          }
          case Hear(Delivery told) -> {
            long number = Long.parseLong(told.message().payload());
            yield number <= notes.last()
                ? Effect().reply(told.replyTo(), new Taken())
                : Effect()
                    .persist(new Event(number, 0))
                    .thenRun(now -> node.trace().emit("told", "of", name, "pages", now.toString()))
                    .thenReply(told.replyTo(), now -> new Taken());
          }
          case Look(ActorRef<Answer> replyTo) -> Effect().reply(replyTo, new Seen(notes));
        };
  }

  @Override
  public EventHandler<Notes, Event> eventHandler() {
    return (notes, event) -> {
      replayed++;
      return notes.with(event);
    };
  }

  @Override
  public SignalHandler<Notes> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.class,
            (notes, done) ->
                node.trace()
                    .emit(
                        "recovered", "book", name, "notes", notes.toString(), "replayed", replayed))
        .onSignal(
            DeleteEventsCompleted.class,
            (notes, done) ->
                node.trace().emit("notes-deleted", "book", name, "to", done.getToSequenceNr()))
        .onSignal(
            PreRestart.class,
            (notes, refused) -> waiting.ifPresent(writer -> writer.tell(new Refused())))
        .build();
  }

  @Override
  public Set<String> tagsFor(Event event) {
    return Set.of(name);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return snapshots
        ? RetentionCriteria.snapshotEvery(EVERY, 2).withDeleteEventsOnSnapshot()
        : RetentionCriteria.disabled();
  }

  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(Integer.MAX_VALUE);
  }
}

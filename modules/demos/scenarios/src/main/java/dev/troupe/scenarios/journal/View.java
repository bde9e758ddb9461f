package dev.troupe.scenarios.journal;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.scenarios.noting.Notebook.Answer;
import dev.troupe.scenarios.noting.Notebook.Command;
import dev.troupe.scenarios.noting.Notebook.Event;
import dev.troupe.scenarios.noting.Notebook.Look;
import dev.troupe.scenarios.noting.Notebook.Note;
import dev.troupe.scenarios.noting.Notebook.Noted;
import dev.troupe.scenarios.noting.Notebook.Refused;
import dev.troupe.scenarios.noting.Notebook.Seen;
import dev.troupe.scenarios.noting.Notes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Copies the notes from the journal to its own notebook, together with its offset. It pauses before
 * each batch of a hundred, so it is slower than the writer.
 */
final class View {

  static final String NAME = "view";

  private static final int AT_ONCE = 100;
  private static final Duration REST = Duration.ofSeconds(4);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private enum Next {
    READ,
    RESTART
  }

  private final NodeContext node;
  private final boolean tells;
  private final ActorSystem<?> system;
  private final ActorRef<Command> notebook;
  private final LogReadJournal journal;

  private View(NodeContext node, boolean tells, ActorSystem<?> system, ActorRef<Command> notebook) {
    this.node = node;
    this.tells = tells;
    this.system = system;
    this.notebook = notebook;
    this.journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER);
  }

  /**
   * @param tells whether it reports its offset, so that unread events are not deleted
   */
  static Behavior<?> create(NodeContext node, ActorRef<Command> notebook, boolean tells) {
    return Behaviors.<Next>setup(
        context -> {
          var view = new View(node, tells, context.getSystem(), notebook);
          context.getSelf().tell(Next.READ);
          return Behaviors.withTimers(
              timers ->
                  Behaviors.receiveMessage(
                      next -> {
                        switch (next) {
                          case READ ->
                              context.pipeToSelf(view.read(), (done, failure) -> Next.RESTART);
                          case RESTART -> timers.startSingleTimer(Next.READ, TIMEOUT);
                        }
                        return Behaviors.same();
                      }));
        });
  }

  /** Reads until a note cannot be persisted. */
  private CompletionStage<Done> read() {
    return ask(Look::new)
        .thenCompose(
            notes -> {
              var offset = Offset.sequence(notes.offset());
              return tell(offset)
                  .thenCompose(
                      told ->
                          journal
                              .eventsByTag(Noting.NOTES, offset)
                              .grouped(AT_ONCE)
                              .flatMapConcat(some -> Source.single(some).initialDelay(REST))
                              .mapAsync(1, this::keep)
                              .run(system));
            });
  }

  private CompletionStage<Done> keep(List<EventEnvelope> read) {
    var some = read.stream().map(View::note).toList();
    return this.ask(to -> new Note(some, to))
        .thenCompose(
            notes -> {
              node.trace().emit("viewed", "notes", notes.toString());
              return tell(read.getLast().offset());
            });
  }

  private static Event note(EventEnvelope read) {
    return new Event(((Event) read.event()).number(), ((Sequence) read.offset()).value());
  }

  private CompletionStage<Done> tell(Offset offset) {
    return tells
        ? journal.seen(NAME, offset)
        : CompletableFuture.completedStage(Done.getInstance());
  }

  private CompletionStage<Notes> ask(Function<ActorRef<Answer>, Command> question) {
    return Asks.get(system)
        .ask(notebook, question, TIMEOUT)
        .thenApply(
            answer ->
                switch (answer) {
                  case Noted(Notes notes) -> notes;
                  case Seen(Notes notes) -> notes;
                  case Refused refused ->
                      throw new IllegalStateException("the journal rejected the view's write");
                });
  }
}

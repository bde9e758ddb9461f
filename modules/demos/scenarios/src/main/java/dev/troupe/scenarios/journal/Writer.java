package dev.troupe.scenarios.journal;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.scenarios.journal.checkers.NothingNotedIsLost;
import dev.troupe.scenarios.noting.Notebook;
import dev.troupe.scenarios.noting.Notebook.Answer;
import dev.troupe.scenarios.noting.Notebook.Event;
import dev.troupe.scenarios.noting.Notebook.Look;
import dev.troupe.scenarios.noting.Notebook.Note;
import dev.troupe.scenarios.noting.Notebook.Noted;
import dev.troupe.scenarios.noting.Notebook.Refused;
import dev.troupe.scenarios.noting.Notebook.Seen;
import dev.troupe.scenarios.noting.Notes;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends ten notes to the notebook, and the next ten after the acknowledgement. Periodically, and
 * after an unknown outcome, it reads the notebook and continues after the last note.
 */
final class Writer extends AbstractBehavior<Writer.Message> {

  private static final Duration PACE = Duration.ofMillis(200);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration AFTER_REFUSAL = Duration.ofMillis(200);
  private static final int LOOKS_EVERY = 50;

  sealed interface Message {}

  private record Answered(Answer answer) implements Message {}

  private enum Next implements Message {
    NOTE,
    LOOK
  }

  private final NodeContext node;
  private final ActorRef<Notebook.Command> notebook;
  private final TimerScheduler<Message> timers;
  private final ActorRef<Answer> answers;
  private boolean looking;
  private long last;

  static Behavior<Message> create(NodeContext node, ActorRef<Notebook.Command> notebook) {
    return Actors.withTimers(
        (context, timers) -> new Writer(context, timers, node, notebook).look());
  }

  private Writer(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      NodeContext node,
      ActorRef<Notebook.Command> notebook) {
    super(context);
    this.node = node;
    this.notebook = notebook;
    this.timers = timers;
    this.answers = context.messageAdapter(Answer.class, Answered::new);
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Next.LOOK, this::look)
        .onMessageEquals(Next.NOTE, () -> ask(to -> new Note(some(), to)))
        .onMessage(Answered.class, answered -> hear(answered.answer()))
        .build();
  }

  private List<Event> some() {
    return LongStream.rangeClosed(last + 1, last + NothingNotedIsLost.AT_ONCE)
        .mapToObj(number -> new Event(number, 0))
        .toList();
  }

  private Writer look() {
    looking = true;
    return ask(Look::new);
  }

  private Writer ask(Function<ActorRef<Answer>, Notebook.Command> question) {
    notebook.tell(question.apply(answers));
    return then(Next.LOOK, TIMEOUT);
  }

  /** Uses a single timer, so that a late reply does not start a second series of notes. */
  private Writer then(Next next, Duration after) {
    timers.startSingleTimer("next", next, after);
    return this;
  }

  private Writer hear(Answer answer) {
    boolean awaited = looking == answer instanceof Seen;
    switch (answer) {
      case Noted(Notes notes) -> node.trace().emit("noted", "to", notes.last());
      case Seen(Notes notes) -> node.trace().emit("looked", "notes", notes.toString());
      case Refused refused -> node.trace().emit("refused");
    }
    if (!awaited) {
      return this;
    }
    return switch (answer) {
      case Noted(Notes notes) -> {
        last = notes.last();
        yield last % LOOKS_EVERY == 0 ? look() : then(Next.NOTE, PACE);
      }
      case Seen(Notes notes) -> {
        last = notes.last();
        looking = false;
        yield then(Next.NOTE, PACE);
      }
      case Refused refused -> then(Next.LOOK, AFTER_REFUSAL);
    };
  }
}

package dev.troupe.scenarios.journal;

import dev.troupe.scenarios.noting.Notebook.Command;
import dev.troupe.scenarios.noting.Notebook.Look;
import dev.troupe.scenarios.noting.Notebook.Note;
import dev.troupe.scenarios.noting.Notebook.Noted;
import dev.troupe.scenarios.noting.Notes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A naive twin that acknowledges notes from a buffer, and flushes it to the notebook once per
 * second.
 */
record Buffer(ActorRef<Command> notebook, List<Note> notes) {

  private static final Duration EVERY = Duration.ofSeconds(1);

  private enum Write {
    ALL
  }

  static Behavior<Command> before(ActorRef<Command> notebook) {
    return Behaviors.<Object>withTimers(
            timers -> {
              timers.startTimerWithFixedDelay(Write.ALL, EVERY);
              return Behaviors.receive(new Buffer(notebook, new ArrayList<>())::receive);
            })
        .narrow();
  }

  private Behavior<Object> receive(ActorContext<Object> context, Object message) {
    if (message instanceof Note note) {
      notes.add(new Note(note.notes(), context.getSystem().ignoreRef()));
      note.replyTo().tell(new Noted(Notes.NONE.with(note.notes().getLast())));
    } else {
      notes.forEach(notebook::tell);
      notes.clear();
      if (message instanceof Look look) {
        notebook.tell(look);
      }
    }
    return Behaviors.same();
  }
}

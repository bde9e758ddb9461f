package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An application with two journals has both in the simulation, each in its folder. */
@Timeout(60)
class SecondJournalTest {

  /** Persists each command, and records the resulting state. */
  private static final class Notebook extends EventSourcedBehavior<Object, String, String> {
    private final String journal;
    private final List<String> notes;

    private Notebook(String journal, List<String> notes) {
      super(PersistenceId.ofUniqueId("notebook"));
      this.journal = journal;
      this.notes = notes;
    }

    @Override
    public String journalPluginId() {
      return journal;
    }

    @Override
    public String emptyState() {
      return journal;
    }

    @Override
    public CommandHandler<Object, String, String> commandHandler() {
      return (state, text) -> Effect().persist(" " + text).thenRun(notes::add);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, text) -> state + text;
    }
  }

  private static Behavior<Object> both(List<String> notes) {
    return Behaviors.setup(
        context -> {
          var usual = context.spawn(new Notebook("troupe.journal", notes), "usual");
          var audit = context.spawn(new Notebook("audit", notes), "audit");
          return Behaviors.receiveMessage(
              text -> {
                usual.tell(text);
                audit.tell(text);
                return Behaviors.same();
              });
        });
  }

  @Test
  void bothRecoverAfterAPowerFailure() {
    List<String> notes = new ArrayList<>();
    try (Simulation sim =
        Simulation.seeded(1)
            .nodes(1, node -> both(notes))
            .config("audit.class = dev.troupe.journal.LogJournal")
            .start()) {
      sim.node("n1").tell("one");
      sim.runFor(Duration.ofSeconds(1));
      sim.node("n1").crash();
      sim.node("n1").restart();
      sim.node("n1").tell("two");
      sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(notes)
        .containsExactlyInAnyOrder(
            "troupe.journal one", "audit one", "troupe.journal one two", "audit one two");
  }
}

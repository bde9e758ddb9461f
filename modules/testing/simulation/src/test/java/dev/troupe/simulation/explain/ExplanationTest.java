package dev.troupe.simulation.explain;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.core.Wire;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Sweep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure that names no id is explained by the writes that went wrong. */
@Tag("slow")
class ExplanationTest {

  record Charge(String order, ActorRef<Boolean> replyTo) {}

  /** A recovery does not restore the cents, as after the field has been renamed. */
  static final class Charged implements Wire {
    public String order;
    private transient int cents;
  }

  @TempDir private Path folder;

  private static final class Account extends EventSourcedBehavior<Charge, Charged, Integer> {
    Account() {
      super(PersistenceId.ofUniqueId("account"));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Charge, Charged, Integer> commandHandler() {
      return (total, charge) -> {
        var event = new Charged();
        event.order = charge.order();
        event.cents = 200;
        return Effect().persist(event).thenReply(charge.replyTo(), after -> true);
      };
    }

    @Override
    public EventHandler<Integer, Charged> eventHandler() {
      return (total, charged) -> total + charged.cents;
    }
  }

  private static void charge(Simulation sim, String order, Duration timeout) {
    sim.node("n1")
        .call(
            "charge",
            system ->
                AskPattern.<Charge, Boolean>ask(
                    system.unsafeUpcast(),
                    replyTo -> new Charge(order, replyTo),
                    timeout,
                    system.scheduler()));
    sim.runFor(ofSeconds(1));
  }

  /** Ends with uneventful requests, which must not take the place of the ones that matter. */
  private String explain(Consumer<Simulation> disturbance) {
    return failureOf(
        sim -> {
          charge(sim, "o1", ofSeconds(1));
          disturbance.accept(sim);
          for (int i = 10; i < 30; i++) {
            charge(sim, "o" + i, ofSeconds(1));
          }
        });
  }

  private String failureOf(Consumer<Simulation> test) {
    var sweep = Sweep.seeds(1, 1).explainedIn(folder);
    return catchThrowable(
            () ->
                sweep.run(
                    seed -> {
                      var world = Simulation.seeded(seed).nodes(1, node -> new Account());
                      try (var sim = world.start()) {
                        test.accept(sim);
                      }
                      throw new AssertionError("the total is wrong");
                    }))
        .getMessage();
  }

  @Test
  void repeatedWriteIsShownWithItsOriginalAndTheReplies() {
    assertThat(explain(sim -> charge(sim, "o1", ofSeconds(1))))
        .containsSubsequence(
            "persists event 1", "sends true to an ask@n1 in reply to step", "[SAME as event 1]")
        .doesNotContain("o29");
  }

  @Test
  void failureAfterTheRunHasAChainThroughTheEarlierWritesOfTheActor() {
    assertThat(explain(sim -> charge(sim, "o1", ofSeconds(1))))
        .contains("is a guess")
        .containsPattern("\\* \\S+ persists event 1(?s:.*)\\* \\S+ persists event 2");
  }

  @Test
  void writeForAnAskThatTimedOutIsShown() {
    assertThat(explain(sim -> charge(sim, "o2", Duration.ofNanos(1_000))))
        .containsSubsequence("[the ask TIMES OUT]", "persists event 2")
        .doesNotContain("o29");
  }

  @Test
  void eventThatIsReadBackDifferentlyIsShownWithTheNewVersion() {
    String text =
        explain(
            sim -> {
              sim.node("n1").deploy(Release.of("2.0.0", node -> new Account()));
              sim.node("n1").kill();
              sim.node("n1").restart();
            });
    assertThat(text)
        .containsSubsequence(
            "n1 restarts with version 2.0.0",
            "cents=0) [CHANGED: event 1 was written as Charged(order=\"o1\", cents=200)]");
  }

  @Test
  void timersOfSystemActorsAreLeftOut() {
    Behavior<String> library =
        Behaviors.withTimers(
            timers -> {
              timers.startTimerWithFixedDelay("heartbeat", Duration.ofMillis(100));
              return Behaviors.ignore();
            });
    String text =
        failureOf(
            sim -> {
              sim.node("n1").call("start", it -> it.systemActorOf(library, "raft", Props.empty()));
              charge(sim, "o1", ofSeconds(1));
            });
    assertThat(text).contains("persists event 1").doesNotContain("heartbeat");
  }
}

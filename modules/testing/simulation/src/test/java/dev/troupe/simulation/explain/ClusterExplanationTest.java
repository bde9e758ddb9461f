package dev.troupe.simulation.explain;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Sweep;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Explanations of two nodes that share a database, but no cluster. */
@Tag("slow")
class ClusterExplanationTest {

  @TempDir private Path folder;

  private static final class Cart extends EventSourcedBehavior<String, String, Integer> {
    Cart() {
      super(PersistenceId.ofUniqueId("cart"));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<String, String, Integer> commandHandler() {
      return (count, item) -> Effect().persist(item);
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (count, item) -> count + 1;
    }
  }

  private static Behavior<String> parentOfCart() {
    return Behaviors.setup(
        context ->
            Behaviors.monitor(String.class, context.spawn(new Cart(), "cart"), Behaviors.ignore()));
  }

  private String failureOf(Supplier<Behavior<?>> guardian, Consumer<Simulation> test) {
    var sweep = Sweep.seeds(1, 1).explainedIn(folder);
    return catchThrowable(
            () ->
                sweep.run(
                    seed -> {
                      var world =
                          Simulation.seeded(seed)
                              .nodes(2, node -> guardian.get())
                              .config(
                                  "pekko { actor.provider = cluster, cluster.seed-nodes = [] }");
                      try (var sim = world.onExit((node, reason) -> node.restart()).start()) {
                        test.accept(sim.runFor(ofSeconds(1)));
                        sim.runFor(ofSeconds(5));
                      }
                      throw new AssertionError("the total is wrong");
                    }))
        .getMessage();
  }

  private static void writeOnBothNodes(Simulation sim, String second) {
    sim.node("n1").tell("apple");
    sim.runFor(ofSeconds(1)).node("n2").tell(second);
  }

  @Test
  void actorThatItsJournalStopsIsExplained() {
    assertThat(
            failureOf(ClusterExplanationTest::parentOfCart, sim -> writeOnBothNodes(sim, "pear")))
        .contains("JournalFailureException", "* cart@n2 persists event 1")
        .doesNotContain("at dev.troupe.simulation.");
  }

  @Test
  void exceptionWithAnIdentityHashIsExplained() {
    Runnable failing =
        () -> {
          throw new IllegalStateException("unexpected " + new Object() + " " + new Object());
        };
    assertThat(failureOf(Behaviors::empty, sim -> sim.after(ofSeconds(1), failing)))
        .contains("Timeline:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pear", "apple"})
  void writeThatTheDatabaseRefusedIsNotCalledStored(String item) {
    assertThat(failureOf(Cart::new, sim -> writeOnBothNodes(sim, item)))
        .containsPattern("n2 persists .*LOST: another writer stored event 1")
        .doesNotContain("STORED", "CHANGED");
  }

  @Test
  void splitBrainIsShownHoweverManyEventsFollow() {
    var biller = SingletonActor.of(Behaviors.ignore(), "biller");
    String text =
        failureOf(
            Behaviors::empty,
            sim -> {
              for (var node : sim.nodes()) {
                node.call("form a cluster", it -> Cluster.get(it).join(it.address()));
                node.call("bill", it -> ClusterSingleton.get(it).init(biller));
                sim.runFor(ofSeconds(2));
              }
              for (int i = 0; i < 10; i++) {
                sim.node("n1").pause();
                sim.runFor(ofSeconds(1)).node("n1").resume();
              }
            });
    assertThat(text).contains("n2 forms a NEW cluster", "STILL RUNNING on n1");
  }

  @Test
  void failedStepWithoutAMessageHasNoChain() {
    String text =
        failureOf(
            Cart::new,
            sim -> {
              sim.node("n1").tell("apple");
              sim.runFor(ofSeconds(1)).node("n2").call("create an id", it -> UUID.randomUUID());
            });
    assertThat(text).contains("randomUUID", "Timeline:").doesNotContain("is a guess", " * ");
  }
}

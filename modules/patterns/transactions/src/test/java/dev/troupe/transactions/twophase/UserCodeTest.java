package dev.troupe.transactions.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.twophase.TwoPhase.Aborted;
import dev.troupe.transactions.twophase.TwoPhase.Committed;
import dev.troupe.transactions.twophase.TwoPhase.End;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Whatever a {@link Work} returns or throws aborts one transaction, and nothing else. */
class UserCodeTest {

  private TwoPhase transactions;

  private static Work.Result misbehave(String what, SortedMap<String, String> values) {
    switch (what) {
      case "null value" -> values.put("key", null);
      case "unpaired surrogate" -> values.put("key", "\ud800");
      case "other key" -> values.put("other", "1");
      case "error" -> throw new AssertionError("a bug");
      case "null result" -> {
        return null;
      }
      case "null values" -> {
        return new Work.Possible(null);
      }
      case "unprintable reason" -> {
        return new Work.Impossible("\ud800".repeat(300_000));
      }
      default -> values.put("key", what);
    }
    return new Work.Possible(values);
  }

  @Test
  void invalidResultAbortsBeforeTheVote() {
    var world =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1]")
            .nodes(
                1,
                node ->
                    Behaviors.setup(
                        context -> {
                          transactions = TwoPhase.start(context, node, UserCodeTest::misbehave);
                          return Behaviors.empty();
                        }));
    try (var sim = world.start().runFor(Duration.ofSeconds(2))) {
      for (String what :
          List.of(
              "null value",
              "unpaired surrogate",
              "other key",
              "error",
              "null result",
              "null values",
              "unprintable reason")) {
        assertThat(run(sim, what)).as(what).isInstanceOf(Aborted.class);
      }
      assertThat(run(sim, "fine")).isInstanceOf(Committed.class);
    }
  }

  private End run(Simulation sim, String what) {
    var orders = List.of(new Order(new NodeId("n1"), List.of("key"), what));
    var ends = new ArrayList<End>();
    sim.node("n1").call("run", system -> transactions.run(what, orders).thenAccept(ends::add));
    sim.eventually(Duration.ofSeconds(30), "an outcome", () -> !ends.isEmpty());
    return ends.getFirst();
  }
}

package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.replication.Replication;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class IncludeTest {

  private final List<Integer> counts = new ArrayList<>();

  @Test
  void includeAloneGivesAClusterOfOneNodeThatKeepsItsData() {
    var world = Simulation.seeded(1).config("include required(classpath(\"troupe.conf\"))");
    try (var sim = world.nodes(1, node -> countStart()).start()) {
      sim.eventually(Duration.ofSeconds(15), "the first write", () -> counts.size() == 1);
      sim.node("n1").crash();
      sim.node("n1").restart();
      sim.eventually(Duration.ofSeconds(15), "the second write", () -> counts.size() == 2);
    }
    assertThat(counts).containsExactly(1, 2);
  }

  @Test
  void storeRejectsTheFirstStartWithoutItsOwnNodesBecauseTheVotersMayChange() {
    var failures = new ArrayList<Throwable>();
    var world = Simulation.seeded(1).config("include required(classpath(\"troupe.conf\"))");
    try (var sim = world.nodes(1, node -> Behaviors.empty()).start()) {
      sim.node("n1").call("start", it -> failures.add(catchThrowable(() -> Replication.get(it))));
      sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(failures.getFirst())
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe.store.nodes");
  }

  private Behavior<Void> countStart() {
    return Behaviors.setup(
        context -> {
          var starts =
              Transactions.get(context.getSystem())
                  .participant("starts", String.class, Integer.class)
                  .statePer(any -> "all", 0)
                  .action("count", (before, any) -> before + 1)
                  .start();
          starts
              .perform("start-" + counts.size(), "count", "")
              .thenCompose(done -> starts.state("all"))
              .thenAccept(counts::add);
          return Behaviors.empty();
        });
  }
}

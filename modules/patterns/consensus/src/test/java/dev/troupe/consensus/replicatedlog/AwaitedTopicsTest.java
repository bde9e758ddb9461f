package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class AwaitedTopicsTest {

  /** Returns the messages to the member. */
  private static List<List<String>> reportsOf(Consumer<AwaitedTopics> calls) {
    var reports = new ArrayList<List<String>>();
    Behavior<Command> member =
        Behaviors.receiveMessage(
            report -> {
              reports.add(((Internal.AwaitTopics) report).topics());
              return Behaviors.same();
            });
    var world =
        Simulation.seeded(1)
            .nodes(
                1,
                node ->
                    Behaviors.<Command>setup(
                        context -> {
                          node.discovery().announce(ReplicatedLog.key("test"), context.getSelf());
                          calls.accept(new AwaitedTopics(node, "test"));
                          return member;
                        }));
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(1));
    }
    return reports;
  }

  @Test
  void topicIsReportedOnceAndWithdrawnAtTheSecondRefresh() {
    var reports =
        reportsOf(
            topics -> {
              topics.add("a");
              topics.add("a");
              IntStream.range(0, 5).forEach(second -> topics.refresh(List.of()));
            });
    assertThat(reports).containsExactly(List.of("a"), List.of("a"), List.of());
  }

  @Test
  void tooManyTopicsAreReportedAsAll() {
    var pending = IntStream.range(0, 100_000).mapToObj(i -> "key/" + i).toList();
    assertThat(reportsOf(topics -> topics.refresh(pending)))
        .containsExactly(List.of(AwaitedTopics.ALL));
  }
}

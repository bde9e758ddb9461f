package dev.troupe.simulation.example;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** The examples of the page on applications: a consumer that charges each order of a topic. */
class StandInsTest {

  /** In production, this calls a payment provider over HTTP. */
  interface Payments {
    CompletionStage<Done> charge(String order);
  }

  /** Replies after up to 200 ms. One request in ten takes effect, but its response is lost. */
  static Payments payments(NodeContext node, ActorSystem<?> system, List<String> charged) {
    var random = node.random("payments");
    return order -> {
      charged.add(order);
      CompletionStage<Done> response =
          random.nextInt(10) == 0
              ? CompletableFuture.failedStage(new TimeoutException())
              : CompletableFuture.completedStage(Done.done());
      return Patterns.after(ofMillis(random.nextInt(200)), system, () -> response);
    };
  }

  /** One partition of a topic. A consumer starts at the committed offset, as after a rebalance. */
  static final class Topic {
    final List<String> records = new ArrayList<>();
    int committed;

    Source<Integer, ?> offsets() {
      int[] next = {committed};
      return Source.tick(ofMillis(10), ofMillis(10), "poll")
          .filter(poll -> next[0] < records.size())
          .map(poll -> next[0]++);
    }
  }

  private static Behavior<Void> consumer(NodeContext node, Topic topic, List<String> charged) {
    return Behaviors.setup(
        context -> {
          var system = context.getSystem();
          var payments = payments(node, system, charged);
          topic
              .offsets()
              .mapAsync(1, at -> payments.charge(topic.records.get(at)).thenApply(done -> at))
              .runForeach(at -> topic.committed = at + 1, system)
              .whenComplete((done, failure) -> system.terminate());
          return Behaviors.empty();
        });
  }

  private static List<String> chargeAll(long seed) {
    var topic = new Topic();
    IntStream.range(0, 30).forEach(order -> topic.records.add("order-" + order));
    List<String> charged = new ArrayList<>();
    var world = Simulation.seeded(seed).nodes(1, node -> consumer(node, topic, charged));
    world.withoutCheck(Check.RESTART_LOOP); // it exits after every lost response
    try (var sim = world.onExit((node, reason) -> node.restart()).start()) {
      sim.nemesis(Nemesis.chaos().with(Fault.KILL).maxDown(1));
      sim.eventually(ofSeconds(60), "all orders are committed", () -> topic.committed == 30);
    }
    return charged;
  }

  public static void main(String[] arguments) {
    Sweep.seeds(1, 100).run(StandInsTest::noOrderIsChargedTwice);
  }

  private static void noOrderIsChargedTwice(long seed) {
    List<String> charged = chargeAll(seed);
    if (Set.copyOf(charged).size() < charged.size()) {
      throw new AssertionError("an order was charged twice");
    }
  }

  @Test
  void sweepWithoutJUnitFindsTheDuplicateCharge() {
    assertThatThrownBy(() -> main(new String[0]))
        .hasMessageContainingAll("an order was charged twice", "seed ");
  }

  @Test
  void everyOrderIsChargedAtLeastOnce() {
    assertThat(Set.copyOf(chargeAll(1))).hasSize(30);
  }
}

package dev.troupe.membership.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.membership.Membership;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's examples of the extension. */
@Tag("slow")
class ZonesTest {

  private static void start(ActorSystem<?> system, Consumer<Membership.Snapshot> routing) {
    var membership = Membership.get(system);
    membership.publish("zone", "eu-west-1a");
    membership.watch().runForeach(snapshot -> routing.accept(snapshot), system);
  }

  @Test
  void everyMemberLearnsAllZonesAndOneLeads() {
    Map<String, Membership.Snapshot> views = new TreeMap<>();
    var world =
        Simulation.seeded(1)
            .config("troupe.gossip.contacts = [n1, n2]")
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          start(context.getSystem(), it -> views.put(node.id().name(), it));
                          return Behaviors.empty();
                        }));
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(5));
    }

    assertThat(views.values())
        .flatMap(Membership.Snapshot::members)
        .hasSize(9)
        .allMatch(it -> it.values().equals(Map.of("zone", "eu-west-1a")));
    assertThat(views.values()).filteredOn(Membership.Snapshot::leads).hasSize(1);
  }

  @Test
  void crashedLeaderIsAvoidedAndItsSuccessorCleansUp() {
    var cleaners = new ArrayList<String>();
    var world =
        Simulation.seeded(1)
            .config("troupe.gossip.contacts = [n1, n2], troupe.heartbeat.nodes = [n1, n2, n3, n4]")
            .nodes(
                4,
                node ->
                    Behaviors.setup(
                        context -> {
                          var system = context.getSystem();
                          start(system, snapshot -> {});
                          Peers.cleanUpWhileLeading(
                              system, Duration.ofSeconds(1), () -> cleaners.add(node.id().name()));
                          return Behaviors.empty();
                        }));
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(5));
      String leader = cleaners.getLast();
      String other = leader.equals("n4") ? "n3" : "n4";
      assertThat(call(sim, other, it -> Peers.inZone(it, "eu-west-1a")))
          .isEqualTo(List.of("n1", "n2", "n3", "n4"));
      assertThat(call(sim, other, it -> Peers.inZone(it, "eu-west-1b"))).isEqualTo(List.of());
      assertThat(call(sim, other, it -> Peers.shouldAvoid(it, leader))).isEqualTo(false);

      sim.node(leader).crash();
      sim.eventually(
          Duration.ofSeconds(60), "another cleans up", () -> !cleaners.getLast().equals(leader));
      assertThat(call(sim, other, it -> Peers.shouldAvoid(it, leader))).isEqualTo(true);
      assertThat(call(sim, other, it -> Peers.inZone(it, "eu-west-1a")))
          .asString()
          .doesNotContain(leader);
    }
  }

  private static Object call(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<?>> request) {
    var replies = new ArrayList<Object>();
    sim.node(node).call("request", system -> request.apply(system).thenAccept(replies::add));
    sim.eventually(Duration.ofSeconds(10), "a reply", () -> !replies.isEmpty());
    return replies.getFirst();
  }
}

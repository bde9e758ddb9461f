package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.membership.Membership;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Status;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.replication.Replication;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.store.Level;
import dev.troupe.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gossip, heartbeats and hinted handoff in an application on the starter. */
@Tag("slow")
@Tag("sweep")
class MembershipTest {
  private static final String VOTERS =
      """
      include required(classpath("troupe.conf"))
      troupe { voters = [n1, n2, n3], store.nodes = [n1, n2, n3] }
      """;

  private static Simulation start(int nodes, String settings, Consumer<ActorSystem<?>> startup) {
    Behavior<Void> guardian =
        Behaviors.setup(
            context -> {
              startup.accept(context.getSystem());
              return Behaviors.empty();
            });
    var sim = Simulation.seeded(1).config(VOTERS + settings).nodes(nodes, it -> guardian).start();
    sim.eventually(Calls.TIMEOUT, "a cluster", sim.cluster()::isWhole);
    sim.runFor(ofSeconds(5));
    return sim;
  }

  private static Membership.Snapshot view(Simulation sim, String node) {
    return Calls.await(sim, node, it -> Membership.get(it).current());
  }

  @Test
  void membersSeeEachOthersValuesAndAgreeOnTheLeaderUntilItLeaves() {
    try (var sim = start(4, "", Membership::get)) {
      var seen = new ArrayList<Membership.Snapshot>();
      var watch = Calls.send(sim, "n4", it -> Membership.get(it).watch().runForeach(seen::add, it));
      Calls.await(sim, "n2", it -> Membership.get(it).publish("zone", "a"));
      sim.runFor(ofSeconds(3));

      assertThat(watch).isNotDone();
      assertThat(seen.getLast().members())
          .hasSize(4)
          .contains(
              new Membership.Member("n2", Status.UP, false, new TreeMap<>(Map.of("zone", "a"))));
      String leader = seen.getLast().leader().orElseThrow();
      assertThat(view(sim, leader).leads()).isTrue();
      Calls.await(sim, "n2", it -> Membership.get(it).withdraw("zone"));
      Calls.stop(sim, leader);

      assertThat(seen.getLast().members())
          .hasSize(3)
          .allMatch(it -> it.values().isEmpty() && !it.node().equals(leader));
      assertThat(seen.getLast().leader()).isPresent().get().isNotEqualTo(leader);
      assertThatThrownBy(
              () -> Calls.await(sim, "n4", it -> Membership.get(it).publish("a", "x".repeat(2000))))
          .hasCauseInstanceOf(RejectedException.class)
          .hasMessageContaining("the limit is 1024");
    }
  }

  @Test
  void votersRejoinWithoutTheirContactAfterAPowerFailure() {
    try (var sim = start(3, "troupe.gossip.contacts = [n1]", system -> {})) {
      sim.nodes().forEach(it -> it.crash());
      sim.node("n2").restart();
      sim.node("n3").restart();
      sim.runFor(ofSeconds(60));

      assertThat(view(sim, "n2").members())
          .map(Membership.Member::node)
          .containsExactly("n2", "n3");
    }
  }

  @Test
  void settingAloneStartsTheHeartbeatsAndPhiRisesWithAPeersSilence() {
    try (var sim = start(3, "troupe.heartbeat.nodes = [n1, n2, n3]", system -> {})) {
      assertThat(Calls.await(sim, "n1", it -> Membership.get(it).phi("n3")).orElseThrow())
          .isLessThan(1);
      sim.node("n3").crash();
      sim.runFor(ofSeconds(3));

      assertThat(Calls.await(sim, "n1", it -> Membership.get(it).phi("n3")).orElseThrow())
          .isGreaterThan(8);
      assertThatThrownBy(() -> Calls.await(sim, "n1", it -> Membership.get(it).phi("n9")))
          .hasMessageContaining("n1 does not monitor 'n9'");
      assertThatThrownBy(() -> view(sim, "n1")).hasMessageContaining("set troupe.gossip.contacts");
    }
  }

  @Test
  void requestForAProtocolThatDoesNotRunIsLogged() {
    try (var sim = start(3, "troupe.heartbeat.nodes = [n1, n2, n3]", system -> {})) {
      assertThat(sim.events()).noneMatch(it -> it.what().equals("membership-protocol-off"));

      Calls.await(sim, "n1", it -> Membership.get(it).current().handle((view, e) -> "ignored"));

      assertThat(sim.events()).anyMatch(it -> it.what().equals("membership-protocol-off"));
    }
  }

  @Test
  void stoppingMemberIsLeavingWhileItFinishesItsRequests() {
    Consumer<ActorSystem<?>> hasOpenRequests =
        system -> {
          Membership.get(system);
          CoordinatedShutdown.get(system)
              .addTask(
                  CoordinatedShutdown.PhaseServiceRequestsDone(),
                  "requests",
                  () -> Patterns.after(ofSeconds(4), system, () -> completedStage(Done.done())));
        };
    try (var sim = start(4, "", hasOpenRequests)) {
      sim.node("n4").stop();

      for (int second = 0; second < 3; second++) {
        assertThat(view(sim.runFor(ofSeconds(1)), "n1").members())
            .map(Membership.Member::status)
            .containsExactly(Status.UP, Status.UP, Status.UP, Status.LEAVING);
      }
      sim.eventually(Calls.TIMEOUT, "the exit", () -> !sim.node("n4").isUp());
      assertThat(view(sim, "n1").members()).hasSize(3);
    }
  }

  @Test
  void hintsAreReplayedIfTheApplicationReplacesTheHeartbeatActorWhileAReplicaIsAway() {
    try (var sim = start(3, "troupe.heartbeat.nodes = [n1, n2, n3]", MembershipTest::startStore)) {
      Calls.stop(sim, "n3");
      Calls.await(
          sim, "n1", it -> Replication.get(it).store("c", String.class).update("k", old -> "v"));
      sim.runFor(ofSeconds(10));
      assertThat(hints(sim, "n1")).isEqualTo(1);

      sim.node("n1").call("heartbeats", MembershipTest::spawnHeartbeatActor);
      sim.runFor(ofSeconds(10));
      sim.node("n3").restart();

      assertThat(hints(sim.runFor(ofSeconds(30)), "n1")).isZero();
    }
  }

  private static void spawnHeartbeatActor(ActorSystem<?> system) {
    NodeContext node = Troupe.get(system).node();
    var settings = HeartbeatSettings.from(system.settings().config());
    long incarnation = node.wall().now().toEpochMilli();
    var metadata = new Heartbeat.Metadata(0, "shop", "1.0");
    system.systemActorOf(
        HeartbeatKeeper.create(node, settings, incarnation, metadata), "own", Props.empty());
  }

  @Test
  void gossipActorOfTheApplicationReplacesThatOfTheExtension() {
    Consumer<ActorSystem<?>> spawnsItsOwn =
        system -> {
          NodeContext node = Troupe.get(system).node();
          node.discovery().peers(Gossip.KEY).find(node.id()); // starts the lookup
          var settings = GossipSettings.from(system.settings().config());
          system.systemActorOf(
              GossipKeeper.create(node, settings, Profile.BLANK.withLoad(7)), "own", Props.empty());
        };
    try (var sim = start(3, "troupe.gossip.contacts = [n1, n2]", spawnsItsOwn)) {
      Gossip.Membership view =
          Calls.await(
              sim,
              "n1",
              it -> {
                NodeContext node = Troupe.get(it).node();
                var own = node.discovery().peers(Gossip.KEY).find(node.id()).orElseThrow();
                return Asks.get(it).ask(own, Gossip.GetMembership::new, ofSeconds(1));
              });

      assertThat(view.members().entries()).hasSize(3).allMatch(it -> it.profile().load() == 7);
      assertThatThrownBy(() -> view(sim, "n1")).hasMessageContaining("spawns its own gossip actor");
    }
  }

  @Test
  void nodeThatLeavesHandsItsHintsToOthers() {
    try (var sim = start(4, "", MembershipTest::startStore)) {
      Calls.stop(sim, "n3");
      for (int i = 0; i < 5; i++) {
        String key = "k" + i;
        Calls.await(
            sim, "n4", it -> Replication.get(it).store("c", String.class).update(key, old -> "v"));
      }
      sim.runFor(ofSeconds(3));
      assertThat(hints(sim, "n4")).isEqualTo(5);
      Calls.stop(sim, "n4");

      assertThat(hints(sim, "n1") + hints(sim, "n2")).isEqualTo(5);
    }
  }

  private static void startStore(ActorSystem<?> system) {
    Replication.get(system);
    NodeContext node = Troupe.get(system).node();
    node.discovery().peers(Hints.KEY).find(node.id()); // starts the lookup
  }

  private static long hints(Simulation sim, String name) {
    Hints.Figures figures =
        Calls.await(
            sim,
            name,
            it -> {
              NodeContext node = Troupe.get(it).node();
              var own = node.discovery().peers(Hints.KEY).find(node.id()).orElseThrow();
              return Asks.get(it).ask(own, Hints.GetFigures::new, ofSeconds(1));
            });
    return figures.targets().stream().mapToLong(Hints.TargetFigures::waiting).sum();
  }

  @Test
  void entryThatAWriteReturnsReplacesThatWriteAndShowsAConcurrentOne() {
    try (var sim = start(3, "", Replication::get)) {
      List<List<String>> values =
          Calls.await(
              sim,
              "n1",
              system -> {
                var store =
                    Replication.get(system).store("c", String.class).withLevel(Level.QUORUM);
                return store
                    .get("k")
                    .thenCompose(
                        empty ->
                            store
                                .put(empty, "other")
                                .thenCompose(done -> store.putAndGet(empty, "first")))
                    .thenCompose(
                        both ->
                            store
                                .putAndGet(both, "second")
                                .thenCombine(
                                    completedStage(both),
                                    (last, first) -> List.of(first.values(), last.values())));
              });

      assertThat(values.getFirst()).containsExactlyInAnyOrder("other", "first");
      assertThat(values.getLast()).containsExactly("second");
    }
  }
}

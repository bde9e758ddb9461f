package dev.troupe.replication.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.ReplicatedStore.Entry;
import dev.troupe.replication.Replication;
import dev.troupe.replication.store.Level;
import dev.troupe.resilience.Guard;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example cart on the {@link Replication} extension. */
@Tag("slow")
class CartTest {

  static Simulation start(long seed, int nodes, String config) {
    return Simulation.seeded(seed)
        .config("troupe.store { nodes = [n1, n2, n3], partitions = 4 }\n" + config)
        .nodes(
            nodes,
            node ->
                Behaviors.setup(
                    context -> {
                      Replication.get(context.getSystem());
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(Duration.ofMillis(100));
  }

  /** Returns the result of a request, or its failure. */
  static Object call(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<?>> request) {
    var outcome = new ArrayList<Object>();
    sim.node(node)
        .call(
            "request",
            system ->
                request
                    .apply(system)
                    .whenComplete(
                        (value, failure) ->
                            outcome.add(failure == null ? value : Guard.cause(failure))));
    sim.eventually(Duration.ofSeconds(30), "a reply", () -> !outcome.isEmpty());
    return outcome.getFirst();
  }

  static ReplicatedStore<Cart> carts(ActorSystem<?> system) {
    return Replication.get(system).store("carts", Cart.class);
  }

  static Cart cart(String... items) {
    return new Cart(List.of(items));
  }

  @SimulationTest(seeds = 2)
  void acknowledgedItemsSurviveCrashes(long seed) {
    try (var sim = start(seed, 4, "")) { // n4 stores nothing
      assertThat(call(sim, "n1", it -> Cart.add(it, "ada", "ale"))).isEqualTo(cart("ale"));
      sim.runFor(Duration.ofSeconds(5));
      sim.node("n3").crash();
      assertThat(call(sim, "n2", it -> Cart.add(it, "ada", "bread")))
          .isEqualTo(cart("ale", "bread"));
      sim.node("n1").crash();
      sim.node("n2").crash();
      List.of("n2", "n3").forEach(node -> sim.node(node).restart());
      sim.runFor(Duration.ofSeconds(1));
      Object added = call(sim, "n3", it -> Cart.add(it, "ada", "tea"));
      if (added instanceof OutcomeUnknownException) { // the write went to n1, which is down
        added = call(sim, "n3", it -> Cart.add(it, "ada", "tea"));
      }
      assertThat(added).isEqualTo(cart("ale", "bread", "tea"));
      assertThat(call(sim, "n4", it -> carts(it).get("ada").thenApply(Entry::values)))
          .isEqualTo(List.of(cart("ale", "bread", "tea")));
    }
  }

  @Test
  void concurrentWritesAreSiblingsAndFailuresSayWhetherTheyHadAnEffect() {
    try (var sim = start(1, 3, "")) {
      call(
          sim,
          "n1",
          it ->
              carts(it)
                  .get("ada")
                  .thenCompose(
                      read ->
                          carts(it)
                              .put(read, cart("a"))
                              .thenCompose(done -> carts(it).put(read, cart("b")))));
      assertThat(
              call(sim, "n2", it -> carts(it).get("ada").thenApply(read -> read.values().size())))
          .isEqualTo(2);
      call(sim, "n2", it -> carts(it).get("ada").thenCompose(carts(it)::delete));
      assertThat(call(sim, "n3", it -> carts(it).get("ada").thenApply(Entry::values)))
          .isEqualTo(List.of());

      assertThat(call(sim, "n1", it -> Cart.add(it, "ada", "x".repeat(70_000))))
          .isInstanceOf(RejectedException.class)
          .asString()
          .contains("max-value-bytes");
      assertThat(call(sim, "n1", it -> carts(it).update("ada", all -> null)))
          .isInstanceOf(RejectedException.class);

      sim.node("n2").crash();
      sim.node("n3").crash();
      assertThat(call(sim, "n1", it -> carts(it).get("ada")))
          .isInstanceOf(UnavailableException.class)
          .asString()
          .contains("QUORUM needs 2 replicas, but only [n1] of [n1, n2, n3] replied");
      assertThat(
              call(
                  sim,
                  "n1",
                  it ->
                      carts(it)
                          .withLevel(Level.ONE)
                          .get("ada")
                          .thenCompose(read -> carts(it).put(read, cart("c")))))
          .isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void dataStaysOnTheNodesWhenTheDefaultJournalIsShared() {
    String shared =
        """
        pekko.actor.provider = cluster
        pekko.persistence.journal.plugin = simulated-database.journal
        pekko.persistence.snapshot-store.plugin = simulated-database.snapshot-store""";
    try (var sim = start(1, 3, shared)) {
      sim.database().stop(); // any use of it now fails the run
      sim.runFor(Duration.ofSeconds(20));
      sim.node("n3").pause(); // so that hints are stored too
      assertThat(call(sim, "n1", it -> Cart.add(it, "ada", "ale"))).isEqualTo(cart("ale"));
      sim.node("n3").resume();
      sim.runFor(Duration.ofMinutes(1));
    }
  }

  @Test
  void storeRunsInALocalActorSystemWithoutAConfiguredJournal(@TempDir Path folder) {
    var folders =
        Map.of(
            "troupe.journal.folder",
            folder + "/journal",
            "troupe.snapshot-store.folder",
            folder + "/snapshots");
    var config = ConfigFactory.parseMap(folders).withFallback(ConfigFactory.defaultReference());
    var system = ActorSystem.create(Behaviors.empty(), "carts", config);
    try {
      assertThat(Cart.add(system, "ada", "ale").toCompletableFuture().join())
          .isEqualTo(cart("ale"));
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}

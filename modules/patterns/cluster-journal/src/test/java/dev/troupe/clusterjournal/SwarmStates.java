package dev.troupe.clusterjournal;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;

/** Writes and deletes durable states on any node, and checks every read against a model. */
final class SwarmStates {

  private static final int CHUNKED_BYTES = 300_000;

  private static final String TAG = "states";

  private final Simulation sim;
  private final Consumer<String> violations;
  private final RandomGenerator random;
  private final List<String> ids = new ArrayList<>(List.of("state|a", "state|b", "other|c"));
  private final boolean deletes;
  private final boolean isLarge;

  /** By id and revision, the values that were acknowledged or read. Empty means deleted. */
  private final Map<String, NavigableMap<Long, Optional<String>>> known = new TreeMap<>();

  private int counter;

  SwarmStates(Simulation sim, Swarm swarm, Consumer<String> violations) {
    this.sim = sim;
    this.violations = violations;
    this.random = swarm.random("states");
    this.deletes = swarm.enabled("state-deletions");
    this.isLarge = swarm.enabled("large-states", 0.3);
    if (swarm.enabled("hostile-state-ids")) {
      var input = swarm.input("state ids");
      Stream.generate(() -> input.string(4096)).limit(4).forEach(ids::add);
    }
  }

  @SuppressWarnings("unchecked")
  static ClusterDurableStateStore<String> store(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(
            ClusterDurableStateStore.class, ClusterDurableStateStore.IDENTIFIER);
  }

  void step() {
    String id = ids.get(random.nextInt(ids.size()));
    Optional<String> value =
        deletes && random.nextInt(3) == 0 ? Optional.empty() : Optional.of(value());
    sim.nodes()
        .get(random.nextInt(sim.nodes().size()))
        .call(
            "state", system -> read(system, id).thenAccept(last -> write(system, id, last, value)));
  }

  private String value() {
    int limit = SwarmWorkload.MAX_COMMAND_BYTES;
    int bytes =
        switch (isLarge ? random.nextInt(12) : -1) {
          case 0 -> CHUNKED_BYTES;
          case 1, 2 -> limit - 100 - random.nextInt(200);
          case 3 -> limit - 6000 - random.nextInt(400);
          default -> 100;
        };
    return ++counter + "-".repeat(bytes);
  }

  private CompletionStage<Long> read(ActorSystem<?> system, String id) {
    long atLeast = revision(id);
    return store(system)
        .getObject(id)
        .thenApply(
            found -> {
              if (found.revision() < atLeast) {
                violations.accept("an acknowledged state is lost");
              }
              stored(id, found.revision(), found.value());
              return found.revision();
            });
  }

  private void write(ActorSystem<?> system, String id, long last, Optional<String> value) {
    if (value.isEmpty() && last == 0) {
      return; // there is no tag to report this deletion under
    }
    value
        .map(it -> store(system).upsertObject(id, last + 1, it, TAG))
        .orElseGet(() -> store(system).deleteObject(id, last + 1))
        .thenRun(() -> stored(id, last + 1, value));
  }

  private void stored(String id, long revision, Optional<String> value) {
    var before = known.computeIfAbsent(id, any -> new TreeMap<>()).putIfAbsent(revision, value);
    if (before != null && !before.equals(value)) {
      violations.accept("two states have the same revision");
    }
  }

  private long revision(String id) {
    return known.containsKey(id) ? known.get(id).lastKey() : 0;
  }

  /**
   * An upper bound of the live data: a write with an unknown outcome may be the latest, and the
   * chunks of a failed one stay until the next.
   */
  long maxLiveBytes() {
    return ids.size() * (isLarge ? 2L * CHUNKED_BYTES : 500L)
        + ids.stream().mapToLong(id -> 12L * Math.min(4096, id.length())).sum();
  }

  /** Checks that a query by tag reports the latest revision of every state. */
  void verify(SimulatedNode node) {
    var reported = new TreeMap<String, Long>();
    node.call(
        "changes",
        system -> {
          ids.forEach(id -> read(system, id));
          store(system)
              .currentChanges(TAG, Offset.noOffset())
              .runForeach(
                  change ->
                      reported.put(
                          change.persistenceId(),
                          change instanceof UpdatedDurableState<String> updated
                              ? updated.revision()
                              : ((DeletedDurableState<String>) change).revision()),
                  system);
        });
    sim.eventually(
        Duration.ofSeconds(10),
        "the latest change of every state is reported by tag",
        () -> ids.stream().allMatch(id -> reported.getOrDefault(id, 0L) >= revision(id)));
  }
}

package dev.troupe.simulation;

import dev.troupe.simulation.SimulationFailure.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Waits until the application of a {@link ClusterCheck} serves, and says why if it does not. */
record ClusterHealth(Simulation sim, Optional<Outages> workload, Duration timeout) {
  static final String NEVER_FORMED = "the cluster never formed";
  static final String NO_FAILOVER = "the remaining nodes did not take over";
  static final String NO_RECOVERY = "full health did not return";

  void awaitFormation() {
    await(NEVER_FORMED, this::membership);
    await("the workload never succeeded", () -> unanswered(Duration.ZERO));
    await("the application never became healthy", () -> all(Duration.ZERO));
  }

  void awaitFailover(SimulatedNode lost) {
    await(
        NO_FAILOVER,
        () -> Stream.of(lost + " is still a member").filter(it -> sim.cluster().isListed(lost)));
    Duration since = sim.time();
    await(NO_FAILOVER, () -> Stream.concat(services(), unanswered(since)));
  }

  void awaitRecovery() {
    await(NO_RECOVERY, this::membership);
    Duration since = sim.time();
    await(NO_RECOVERY, () -> all(since));
  }

  private Stream<String> all(Duration since) {
    var own = sim.health().failing().stream().map(it -> "the health check '" + it + "' is false");
    return Stream.of(membership(), services(), unanswered(since), own).flatMap(it -> it);
  }

  private Stream<String> membership() {
    return sim.cluster().isWhole() && sim.cluster().clusters().size() == 1
        ? Stream.empty()
        : sim.nodes().stream().map(sim.cluster()::describe);
  }

  private Stream<String> services() {
    var locations = sim.context().sharedState().locations();
    return Stream.concat(
        locations.orphanedSingletons().stream().map(it -> "the singleton " + it + " runs nowhere"),
        sim.cluster().withoutReplicator().stream()
            .map(it -> "Distributed Data has stopped on " + it));
  }

  private Stream<String> unanswered(Duration since) {
    return workload.flatMap(it -> it.unansweredSince(since)).stream();
  }

  private void await(String failure, Supplier<Stream<String>> problems) {
    var failures = sim.context().sharedState().storageFailures();
    failures.takeLatest();
    List<String> left = sim.health().poll(timeout, () -> problems.get().toList());
    if (!left.isEmpty()) {
      String what =
          "%s within %d s: %s%s"
              .formatted(
                  failure,
                  timeout.toSeconds(),
                  String.join("; ", left),
                  failures.takeLatest().map("; "::concat).orElse(""));
      throw SimulationFailure.of(sim, new Reason(what, failure, false), null);
    }
  }
}

package dev.troupe.simulation;

import com.typesafe.config.Config;
import dev.troupe.simulation.SimulationFailure.Reason;
import dev.troupe.simulation.pekko.ManagementConfig;
import dev.troupe.simulation.pekko.Substitutions;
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

  /** Fails if the application works only because the simulation has supplied something. */
  void requireWorkingSettings() {
    for (SimulatedNode node : sim.nodes().stream().filter(SimulatedNode::isUp).toList()) {
      var system = node.incarnation().classic();
      Config config = system.settings().config();
      for (String problem : Substitutions.problemsOf(config)) {
        throw sim.failure("%s", problem);
      }
      if (Substitutions.wasUnset(config, "seed-nodes")
          && ManagementConfig.hasStartedBootstrap(system)) {
        throw sim.failure(
            "%s starts Cluster Bootstrap without a discovery method, so it could join no cluster. Set pekko.discovery.method as production does, in application.conf or with config(...)",
            node);
      }
    }
  }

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
    // A later stage could restart a projection that has given up.
    var behind = sim.database().activity().projections().behindNow();
    Duration read = sim.time();
    await(QuietMinute.BEHIND, () -> unlessBackingOff(read, behind.get()));
  }

  private Stream<String> all(Duration since) {
    var own = sim.health().failing().stream().map(it -> "the health check '" + it + "' is false");
    return Stream.of(membership(), services(), streams(since), unanswered(since), own)
        .flatMap(it -> it);
  }

  private Stream<String> streams(Duration since) {
    return unlessBackingOff(since, sim.context().sharedState().streams().stopped());
  }

  /** A restart whose backoff outlasts this wait may still help. The last minute waits for it. */
  private Stream<String> unlessBackingOff(Duration since, List<String> problems) {
    Duration restart = sim.context().sharedState().handledFailures().lastRestart();
    return restart.compareTo(since.plus(timeout)) > 0 ? Stream.empty() : problems.stream();
  }

  private Stream<String> membership() {
    return sim.cluster().isWhole() && sim.cluster().clusters().size() == 1
        ? Stream.empty()
        : sim.nodes().stream().map(sim.cluster()::describe);
  }

  private Stream<String> services() {
    var locations = sim.context().sharedState().locations();
    return Stream.of(
            locations.orphanedSingletons().stream()
                .map(it -> "the singleton " + it + " runs nowhere"),
            locations.typesWithoutRegion().stream()
                .map(it -> it + " runs nowhere, because no running node has its role"),
            sim.cluster().withoutReplicator().stream()
                .map(it -> "Distributed Data has stopped on " + it))
        .flatMap(it -> it);
  }

  private Stream<String> unanswered(Duration since) {
    return workload.flatMap(it -> it.unansweredSince(since)).stream();
  }

  private void await(String failure, Supplier<Stream<String>> problems) {
    var failures = sim.context().sharedState().handledFailures();
    long known = failures.count();
    List<String> left = sim.health().poll(timeout, () -> problems.get().toList());
    if (!left.isEmpty()) {
      String what =
          "%s within %d s: %s%s"
              .formatted(
                  failure,
                  timeout.toSeconds(),
                  String.join("; ", left),
                  failures.latestAfter(known).map("; "::concat).orElse(""));
      throw SimulationFailure.of(sim, new Reason(what, failure, false), null);
    }
  }
}

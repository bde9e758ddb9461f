package dev.troupe.simulation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import dev.troupe.simulation.pekko.ManagementConfig;
import dev.troupe.simulation.pekko.StorageFailures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.cluster.MemberStatus;

/** Recognizes the README's failure modes of Pekko Cluster in the state of a run that has failed. */
record ClusterRemedies(Simulation sim, ClusterInvariants invariants) {
  private static final String MIN_MEMBERS = "pekko.cluster.min-nr-of-members";
  private static final String JOIN_TIMEOUT =
      "pekko.cluster.shutdown-after-unsuccessful-join-seed-nodes";
  private static final String DOWNING = "pekko.cluster.downing-provider-class";
  private static final String BOOTSTRAP =
      "pekko.management.cluster.bootstrap.contact-point-discovery.";

  /** Returns the likely cause and its remedy, if the state shows one. */
  Optional<String> find(SimulationFailure failure) {
    var running = sim.nodes().stream().filter(SimulatedNode::isUp).toList();
    if (running.isEmpty()) {
      return Optional.empty();
    }
    Config config = running.getFirst().incarnation().system().settings().config();
    if (StorageFailures.isOutage(failure.getCause())) {
      return Optional.of(
          "Pekko stops a persistent actor when its journal fails. Restart it with onPersistFailure(SupervisorStrategy.restartWithBackoff(...)).");
    }
    if (failure.isOfLastStep() && !invariants.concernLatestStep()) {
      return Optional.empty();
    }
    if (!invariants.staleMembers().isEmpty() && failure.isOfLastStep()) {
      return Optional.of(
          invariants.staleMembers()
              + " was removed from the cluster, and runs its singletons and entities until it learns that. No setting prevents this: protect their effects with a fencing token.");
    }
    var doubled = sim.context().sharedState().locations().ofSingletonsOnSeveral().values();
    if (doubled.stream()
        .flatMap(List::stream)
        .map(sim::node)
        .anyMatch(SimulatedCluster::isLeaving)) {
      return Optional.of(
          "Pekko can skip a singleton's handover if the oldest member leaves soon after the previous one. Wait for the down-removal-margin between two nodes of a rollout (minReadySeconds), or set pekko.cluster.singleton.use-lease.");
    }
    if (running.stream()
        .filter(sim.cluster()::isMember)
        .anyMatch(sim.cluster()::isRemovedByAPeer)) {
      return Optional.of(
          "A member was removed, but has not stopped. "
              + useResolver()
              + " Leave pekko.cluster.down-removal-margin unset.");
    }
    if (sim.cluster().clustersOf(running).size() > 1) {
      return secondCluster(config);
    }
    return failure.isOfLastStep() ? Optional.empty() : stall(config, running);
  }

  private Optional<String> secondCluster(Config config) {
    if (ManagementConfig.usesBootstrap(config) && sim.registry().seedHosts().isEmpty()) {
      return Optional.of(
          "Cluster Bootstrap has formed a second cluster. Set %1$scontact-with-all-contact-points = on, and %1$srequired-contact-point-nr to a majority of the nodes."
              .formatted(BOOTSTRAP));
    }
    int seeds = sim.registry().seedHosts().size();
    if (seeds > 0 && seeds < 3) {
      return Optional.of(
          "A seed node that reached no member has formed a second cluster. List at least three seed nodes instead of %d, and set troupe.cluster.formation = on (in troupe-core), or use Cluster Bootstrap."
              .formatted(seeds));
    }
    return Optional.of(
            "A seed node that reached no member has formed a second cluster. Set troupe.cluster.formation = on (in troupe-core) with troupe.voters or your seed-nodes, or use Cluster Bootstrap.")
        .filter(it -> !config.getBoolean("troupe.cluster.formation"));
  }

  private Optional<String> stall(Config config, List<SimulatedNode> running) {
    var views = running.stream().map(SimulatedCluster::clusterOf).toList();
    boolean isAnyUnreachable =
        views.stream().anyMatch(it -> !it.state().getUnreachable().isEmpty());
    if (isAnyUnreachable && config.getString(DOWNING).isEmpty()) {
      return Optional.of("Nothing removes an unreachable member. " + useResolver());
    }
    if (ManagementConfig.usesBootstrap(config)
        && config.getString(JOIN_TIMEOUT).equals("off")
        && sim.timesReached("ended") > 0
        && sim.cluster().clustersOf(running).isEmpty()) {
      return Optional.of(
          "Cluster Bootstrap chooses its seed nodes once, and those have stopped. Set %s = 30s, so that such a node exits and starts again."
              .formatted(JOIN_TIMEOUT));
    }
    var minimums = new TreeMap<>(Map.of(MIN_MEMBERS, (long) running.size()));
    for (String role : config.getObject("pekko.cluster.role").keySet()) {
      minimums.put(
          ConfigUtil.joinPath("pekko", "cluster", "role", role, "min-nr-of-members"),
          views.stream().filter(it -> it.getSelfRoles().contains(role)).count());
    }
    for (var available : minimums.entrySet()) {
      String key = available.getKey();
      if (config.hasPath(key) && config.getInt(key) > available.getValue()) {
        return Optional.of(
            "%s is %d, but only %d such nodes run, so a new cluster or shard coordinator waits. Set it to a majority of the nodes."
                .formatted(key, config.getInt(key), available.getValue()));
      }
    }
    var locations = sim.context().sharedState().locations();
    boolean isStranded =
        !sim.cluster().withoutReplicator().isEmpty()
            || locations.hasAbandonedCoordinator()
            || views.stream()
                .anyMatch(it -> it.selfMember().status().equals(MemberStatus.joining()));
    if (isStranded) {
      return Optional.of(
              "A member is in a state that only its restart ends. Set troupe.cluster.watchdog = on (in troupe-core), and %s to a majority of the nodes."
                  .formatted(MIN_MEMBERS))
          .filter(
              it ->
                  !config.getBoolean("troupe.cluster.watchdog") || config.getInt(MIN_MEMBERS) == 1);
    }
    return Optional.of(
            "A singleton runs only on the oldest member with its role. Give that role to at least two nodes, and start the singleton on all of them.")
        .filter(
            it ->
                !isAnyUnreachable
                    && running.stream().allMatch(sim.cluster()::isMember)
                    && !locations.orphanedSingletons().isEmpty());
  }

  private static String useResolver() {
    return "Set %s = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider, with a strategy that keeps only a majority."
        .formatted(DOWNING);
  }
}

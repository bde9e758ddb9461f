package dev.troupe.simulation;

import dev.troupe.simulation.kernel.Host;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The invariants of a {@link ClusterCheck}. They exempt a stale member: one that was removed while
 * it was paused, or by the cluster journal's downing provider, which fences its writes. No setting
 * keeps such a node from running until it learns of its removal. They also exempt the singletons of
 * a node that is shutting down, whose handover Pekko can skip.
 */
final class ClusterInvariants {
  private static final String STALE = "accepted overlaps with a removed member that still ran";
  private static final String LEAVING = "accepted overlaps with a singleton that was shutting down";
  private static final String REJECTED = "accepted conflicts with a write of such an instance";

  /** The names under which the uses of the exemptions are counted. */
  static final List<String> EXEMPTIONS = List.of(STALE, LEAVING, REJECTED);

  private static final String FENCING_PROVIDER =
      "dev.troupe.clusterjournal.failover.JournalDowning";
  private static final long MEMBERSHIP_INTERVAL_NANOS = 100_000_000;

  private final Simulation sim;
  private final SimulatedCluster cluster;
  private final Set<Host> stale = new LinkedHashSet<>();
  private final Set<Host> overlapping = new LinkedHashSet<>(); // while they shut down
  private long nextMembershipCheck;
  private boolean hasChanged;
  private int conflictsChecked;
  private boolean isBroken;
  private boolean hadStaleMember;
  private boolean hadSingletonTwice;
  private boolean hasOverlapBegun;

  ClusterInvariants(Simulation sim) {
    this.sim = sim;
    this.cluster = sim.cluster();
    var locations = sim.context().sharedState().locations();
    sim.always("one cluster", this::isOneCluster);
    sim.always(
        "one singleton",
        () ->
            !hasChanged
                || runsOnce(locations.ofSingletonsOnSeveral(), SimulatedCluster::isLeaving));
    sim.always(
        "one writer per id",
        () ->
            (!hasChanged || runsOnce(locations.ofEntitiesOnSeveral(), node -> false))
                && hasNoConflict());
  }

  /** Returns the stale members that still run. */
  List<SimulatedNode> staleMembers() {
    return sim.nodes().stream()
        .filter(it -> it.isUp() && !it.isPaused() && stale.contains(it.incarnation()))
        .toList();
  }

  /** Runs first. Views are compared periodically, and locations also when an actor has started. */
  private boolean isOneCluster() {
    boolean isDue = sim.loop().nanos() >= nextMembershipCheck;
    hasChanged = sim.context().sharedState().locations().takeHasStarted() || isDue;
    findNewOverlap();
    if (!isDue) {
      return true;
    }
    nextMembershipCheck = sim.loop().nanos() + MEMBERSHIP_INTERVAL_NANOS;
    findStaleMembers();
    var clusters =
        cluster.clusters().stream().filter(it -> it.stream().anyMatch(this::isCurrent)).toList();
    return require(clusters.size() <= 1, () -> "there are the separate clusters " + clusters);
  }

  private void findNewOverlap() {
    boolean hasStaleMember = !stale.isEmpty() && !staleMembers().isEmpty();
    boolean hasSingletonTwice =
        hasChanged
            ? !sim.context().sharedState().locations().ofSingletonsOnSeveral().isEmpty()
            : hadSingletonTwice;
    hasOverlapBegun =
        (hasStaleMember && !hadStaleMember) || (hasSingletonTwice && !hadSingletonTwice);
    hadStaleMember = hasStaleMember;
    hadSingletonTwice = hasSingletonTwice;
  }

  /**
   * Returns whether the latest step has broken one of these invariants, or has begun an overlap
   * that they accept. Any other failure of that step only coincides with the cluster's state.
   */
  boolean concernLatestStep() {
    return isBroken || hasOverlapBegun;
  }

  private void findStaleMembers() {
    for (SimulatedNode node : sim.nodes()) {
      if (node.isUp()
          && isCurrent(node)
          && (node.wasPaused() || isFenced(node))
          && cluster.isRemovedByAPeer(node)) {
        stale.add(node.incarnation());
        sim.reached(STALE);
      }
    }
  }

  private boolean isCurrent(SimulatedNode node) {
    return !stale.contains(node.incarnation());
  }

  private static boolean isFenced(SimulatedNode node) {
    return SimulatedCluster.clusterOf(node)
        .settings()
        .DowningProviderClassName()
        .equals(FENCING_PROVIDER);
  }

  /** Each data center has its own singletons and entities. */
  private boolean runsOnce(Map<String, List<String>> onSeveral, Predicate<SimulatedNode> isExempt) {
    onSeveral.forEach(
        (name, all) -> {
          var nodes = all.stream().map(sim::node).filter(isExempt.negate()).toList();
          for (SimulatedNode node : all.stream().map(sim::node).filter(isExempt).toList()) {
            if (!name.endsWith("Coordinator") && overlapping.add(node.incarnation())) {
              sim.reached(LEAVING);
            }
          }
          if (!hasOnePerDataCenter(nodes)) {
            findStaleMembers();
            require(hasOnePerDataCenter(nodes), () -> name + " runs on " + nodes);
          }
        });
    return true;
  }

  private boolean hasOnePerDataCenter(List<SimulatedNode> nodes) {
    Set<String> seen = new TreeSet<>();
    return nodes.stream()
        .filter(this::isCurrent)
        .allMatch(node -> seen.add(SimulatedCluster.clusterOf(node).selfDataCenter()));
  }

  /**
   * An exempt instance's write can conflict with its successor's next one at any later time. Any
   * other pair of writers fails the run.
   */
  private boolean hasNoConflict() {
    var conflicts = sim.database().activity().conflicts();
    while (conflictsChecked < conflicts.size()) {
      var conflict = conflicts.get(conflictsChecked++);
      findStaleMembers();
      require(
          Stream.of(conflict.rejected(), conflict.earlier())
              .anyMatch(it -> stale.contains(it) || overlapping.contains(it)),
          () -> "the database rejected a second writer of [" + conflict.id() + "]");
      sim.reached(REJECTED);
    }
    return true;
  }

  private boolean require(boolean holds, Supplier<String> details) {
    if (!holds) {
      isBroken = true;
      throw new AssertionError(details.get());
    }
    return true;
  }
}

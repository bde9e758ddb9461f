package dev.troupe.simulation;

import dev.troupe.simulation.pekko.ActorLocations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.LocalActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterCoreDaemon;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apiguardian.api.API;

/**
 * The actual state of the Pekko Cluster that the nodes form, regardless of what each node believes.
 * It can be queried at any time, also after every step through {@link Simulation#always}. A paused
 * node counts as running no actors.
 */
public final class SimulatedCluster {

  private final Simulation simulation;
  private final ActorLocations locations;

  SimulatedCluster(Simulation simulation, ActorLocations locations) {
    this.simulation = simulation;
    this.locations = locations;
  }

  /** Returns whether all nodes are running, and each sees all of them as up and reachable. */
  public boolean isWhole() {
    List<SimulatedNode> nodes = simulation.nodes();
    for (SimulatedNode node : nodes) {
      if (!node.isUp() || node.isPaused() || !seesAll(node.incarnation().system(), nodes.size())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the separate clusters that the running nodes have formed. Two nodes are in one cluster
   * if either lists the other as a member, directly or through further nodes. A node that has not
   * joined, or has been downed, is in none.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public List<List<SimulatedNode>> clusters() {
    return clustersOf(simulation.nodes().stream().filter(this::isMember).toList());
  }

  /** Groups running nodes by their views, including those that have joined but are not up. */
  List<List<SimulatedNode>> clustersOf(List<SimulatedNode> running) {
    var members =
        running.stream().filter(it -> clusterOf(it).state().members().nonEmpty()).toList();
    List<Set<UniqueAddress>> views = new ArrayList<>();
    for (SimulatedNode node : members) {
      var view = new HashSet<UniqueAddress>(); // never iterated
      clusterOf(node).state().getMembers().forEach(member -> view.add(member.uniqueAddress()));
      view.add(clusterOf(node).selfUniqueAddress());
      var overlapping = views.stream().filter(it -> !Collections.disjoint(it, view)).toList();
      views.removeAll(overlapping);
      overlapping.forEach(view::addAll);
      views.add(view);
    }
    return views.stream()
        .map(
            view ->
                members.stream()
                    .filter(node -> view.contains(clusterOf(node).selfUniqueAddress()))
                    .toList())
        .toList();
  }

  /** Returns whether another running node has downed or removed this node's incarnation. */
  boolean isRemovedByAPeer(SimulatedNode node) {
    UniqueAddress address = clusterOf(node).selfUniqueAddress();
    return simulation.nodes().stream()
        .filter(peer -> peer != node && peer.isUp())
        .anyMatch(
            peer ->
                clusterOf(peer).clusterCore() instanceof LocalActorRef core
                    && core.underlying().actor() instanceof ClusterCoreDaemon daemon
                    && (daemon.latestGossip().tombstones().contains(address)
                        || daemon
                            .latestGossip()
                            .member(address)
                            .status()
                            .equals(MemberStatus.down())));
  }

  /** Returns whether a running node has this one among its members. */
  boolean isListed(SimulatedNode node) {
    return simulation.nodes().stream()
        .filter(SimulatedNode::isUp)
        .anyMatch(
            peer ->
                clusterOf(peer)
                    .state()
                    .members()
                    .exists(it -> it.address().host().contains(node.systemName())));
  }

  /** Returns the members on which a replicator of Distributed Data has stopped. */
  List<SimulatedNode> withoutReplicator() {
    return nodes(locations.ofStoppedReplicators()).stream().filter(this::isMember).toList();
  }

  /** Describes a node's view, as in {@code n1 sees [n1 Up, n2 Up unreachable]}. */
  String describe(SimulatedNode node) {
    if (!node.isUp()) {
      return node + " is down";
    }
    var state = clusterOf(node).state();
    List<String> members = new ArrayList<>();
    for (Member member : state.getMembers()) {
      members.add(
          simulation.registry().atHost(member.address().host().get())
              + " "
              + member.status()
              + (state.getUnreachable().contains(member) ? " unreachable" : ""));
    }
    return node + (members.isEmpty() ? " has joined no cluster" : " sees " + members);
  }

  static boolean isLeaving(SimulatedNode node) {
    return CoordinatedShutdown.get(node.incarnation().system())
        .getShutdownReason()
        .filter(CoordinatedShutdown.jvmExitReason()::equals)
        .isPresent();
  }

  static Cluster clusterOf(SimulatedNode node) {
    return Cluster.get(Adapter.toClassic(node.incarnation().system()));
  }

  /** Returns whether the node is running and considers itself up. */
  boolean isMember(SimulatedNode node) {
    return node.isUp()
        && !node.isPaused()
        && clusterOf(node).selfMember().status().equals(MemberStatus.up());
  }

  private static boolean seesAll(ActorSystem<?> system, int nodes) {
    var state = Cluster.get(Adapter.toClassic(system)).state();
    int up = 0;
    for (Member member : state.getMembers()) {
      if (!member.status().equals(MemberStatus.up())) {
        return false;
      }
      up++;
    }
    return up == nodes && state.getUnreachable().isEmpty();
  }

  /**
   * Returns the nodes on which a singleton is running, newest last. All but the last are stale but
   * can still act. The list is empty while the singleton moves.
   *
   * @param name the name of the {@code SingletonActor}, or an entity type followed by {@code
   *     Coordinator}, such as {@code cartCoordinator}; for a classic singleton, the path of its
   *     manager
   */
  public List<SimulatedNode> singleton(String name) {
    return nodes(locations.ofSingleton(name));
  }

  /**
   * Returns the sharded entities, such as {@code cart/c7}, that run on several nodes at once, with
   * those nodes.
   */
  public Map<String, List<SimulatedNode>> entitiesRunningTwice() {
    var found = new TreeMap<String, List<SimulatedNode>>();
    locations.ofEntitiesOnSeveral().forEach((entity, nodes) -> found.put(entity, nodes(nodes)));
    return found;
  }

  /** Returns the nodes that host a singleton or a shard coordinator. */
  List<SimulatedNode> ofSingletons() {
    return nodes(locations.ofSingletons());
  }

  List<SimulatedNode> seeds() {
    NodeRegistry nodes = simulation.registry();
    return nodes.seedHosts().stream().map(nodes::atHost).filter(Objects::nonNull).toList();
  }

  private List<SimulatedNode> nodes(List<String> names) {
    return names.stream().map(simulation::node).toList();
  }
}

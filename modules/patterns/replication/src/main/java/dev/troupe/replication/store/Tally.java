package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Homes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Counts the replicas that have replied to a request. While a partition moves, the level must be
 * met among both the current and the next replicas, so that quorums of adjacent epochs overlap.
 */
final class Tally {

  private final Homes replicas;
  private final Level level;
  private final Zone zone;
  private final List<NodeId> answered = new ArrayList<>();

  /**
   * New replicas that are still copying. They count, since no write was made to the next replicas
   * alone.
   */
  private final Set<NodeId> copying = new TreeSet<>();

  /** The nodes that count in a replica's place. */
  private final Set<NodeId> standIns = new TreeSet<>();

  /**
   * @param zone the coordinator's zone
   */
  Tally(Homes replicas, Level level, Zone zone) {
    this.replicas = replicas;
    this.level = level;
    this.zone = zone;
  }

  /** Returns an empty tally for the same level among other replicas. */
  Tally among(Homes others) {
    return new Tally(others, level, zone);
  }

  /** Counts a replica once, however often it replies. Other nodes do not count. */
  boolean count(NodeId by) {
    return replicas.all().contains(by) && !answered.contains(by) && answered.add(by);
  }

  void copying(NodeId by) {
    if (replicas.isNew(by)) {
      copying.add(by);
    }
  }

  void standsIn(NodeId by) {
    standIns.add(by);
  }

  boolean isEnough() {
    return isEnough(answered);
  }

  boolean isEnough(Collection<NodeId> some) {
    return isEnough(some, replicas.now())
        && (!replicas.isMoving() || isEnough(some, replicas.next()));
  }

  private boolean isEnough(Collection<NodeId> some, List<NodeId> all) {
    var of = level == Level.ZONE ? zone.nearOf(all) : all;
    int count = standIns.size(); // This runs several times per request, so it avoids streams.
    for (NodeId replica : of) {
      count += some.contains(replica) || copying.contains(replica) ? 1 : 0;
    }
    return count >= level.needed(of.size());
  }

  /** Returns the number of replies needed among the current replicas. */
  int needed() {
    return level.needed(
        level == Level.ZONE ? zone.nearOf(replicas.now()).size() : replicas.now().size());
  }

  long epoch() {
    return replicas.epoch();
  }

  Level level() {
    return level;
  }

  List<NodeId> replicas() {
    return replicas.all();
  }

  /** Returns the replicas without those that the partition is still moving to. */
  List<NodeId> current() {
    return replicas.now();
  }

  List<NodeId> answered() {
    return List.copyOf(answered);
  }

  List<NodeId> missing() {
    return replicas.all().stream().filter(replica -> !answered.contains(replica)).toList();
  }
}

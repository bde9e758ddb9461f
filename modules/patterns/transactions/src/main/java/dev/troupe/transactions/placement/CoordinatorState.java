package dev.troupe.transactions.placement;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.placement.PartitionHost.Report;
import dev.troupe.transactions.placement.Partitions.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.MemberStatus;

/**
 * What a {@link PartitionCoordinator} knows about the members, by their uids, and the table that
 * follows from it. Mutable.
 */
final class CoordinatorState {

  /**
   * The settings that affect the table.
   *
   * @param voters the number of members that a complete cluster has at least
   * @param usesLease whether Pekko's singleton lease guards the coordinator
   */
  record Settings(int voters, int maxFeatureLevel, boolean usesLease) {}

  private enum Kind {
    UNKNOWN,
    /** Has not registered the name. */
    ABSENT,
    HOST
  }

  /** What is known of a member. */
  private static final class Peer {
    private MemberStatus status = MemberStatus.up();
    private Kind kind = Kind.UNKNOWN;
    private boolean isInitial;
    private boolean isReachable = true;
    private ActorRef<PartitionHost.Message> host;
    private Report report;

    private boolean is(MemberStatus other) {
      return status.equals(other);
    }
  }

  private final Settings settings;
  private final Peer self = new Peer();
  private final Map<Long, Peer> peers = new LinkedHashMap<>();
  private final Allocation<Peer> allocation = new Allocation<>();
  private Table table = Table.NONE;
  private long version;
  private boolean votersHaveLevel5;

  CoordinatorState(Settings settings, long uid, ActorRef<PartitionHost.Message> host) {
    this.settings = settings;
    self.host = host;
    peers.put(uid, self);
  }

  /**
   * Adds or updates a member. Only an initial one can have partitions from a former coordinator.
   */
  void update(long uid, MemberStatus status, boolean isInitial) {
    Peer peer = peers.computeIfAbsent(uid, any -> new Peer());
    peer.status = status;
    peer.isInitial |= isInitial;
  }

  void setReachable(long uid, boolean isReachable) {
    find(uid).ifPresent(it -> it.isReachable = isReachable);
  }

  /** Takes the lowest feature level that the journal has recorded for a voter. */
  void setLevelOfVoters(int level) {
    votersHaveLevel5 = level >= FeatureLevel.LEVEL_5;
  }

  /** Frees the partitions of a member that is known to have stopped. */
  void remove(long uid) {
    Optional.ofNullable(peers.remove(uid)).ifPresent(allocation::remove);
  }

  void foundHost(long uid, ActorRef<PartitionHost.Message> host) {
    find(uid).ifPresent(it -> it.host = host);
  }

  void foundNoHost(long uid) {
    find(uid).ifPresent(it -> it.kind = Kind.ABSENT);
  }

  void reported(Report report) {
    peers.values().stream()
        .filter(it -> report.host().equals(it.host))
        .forEach(it -> reported(it, report));
  }

  private void reported(Peer peer, Report report) {
    boolean isFirst = peer.report == null;
    peer.kind = Kind.HOST;
    peer.report = report;
    if (report.isLeaving()) {
      allocation.revoke(peer);
    }
    allocation.report(peer, report.held(), report.isLeaving() || report.version() == version);
    if (isFirst) {
      table = Table.NONE; // so that the next decision is sent
    }
  }

  /** Returns the members that have not been removed. */
  List<Long> members() {
    return peers.keySet().stream().filter(it -> !peers.get(it).is(MemberStatus.removed())).toList();
  }

  Optional<ActorRef<PartitionHost.Message>> hostOf(long uid) {
    return find(uid).map(it -> it.host);
  }

  /** Returns the table for a host that has not confirmed it. */
  Optional<PartitionHost.Assign> assignmentOf(long uid) {
    return find(uid)
        .filter(this::isBehind)
        .map(it -> new PartitionHost.Assign(it.report.session(), version, table));
  }

  /** Returns the nodes of the hosts that have reported. */
  Stream<NodeId> nodes() {
    return reports().flatMap(it -> it.node().stream());
  }

  private Stream<Report> reports() {
    return peers.values().stream().map(it -> it.report).filter(Objects::nonNull);
  }

  boolean isUnsettled() {
    return table.hosts().contains(Optional.empty())
        || has(Kind.UNKNOWN)
        || reports().anyMatch(Report::isStarting)
        || peers.values().stream().anyMatch(this::isBehind);
  }

  private boolean isBehind(Peer peer) {
    return peer.report != null && peer.report.version() != version;
  }

  private Optional<Peer> find(long uid) {
    return Optional.ofNullable(peers.get(uid));
  }

  /**
   * Assigns the partitions, and returns whether the table has changed.
   *
   * @param known what the host of this node has learned, also from former coordinators
   */
  boolean decide(List<Integer> layout, Partitions.View known) {
    if (layout.isEmpty()
        || self.report == null
        || peers.values().stream().anyMatch(it -> it.isInitial && it.kind == Kind.UNKNOWN)) {
      return false;
    }
    var hosts = peers.values().stream().filter(it -> it.kind == Kind.HOST).toList();
    // The next owner of the name then expects that all of its work has stopped with this actor.
    boolean isConfined = settings.usesLease();
    var eligible = new ArrayList<Peer>();
    for (Peer peer : hosts) {
      if (peer.report.isLeaving()
          || peer.is(MemberStatus.removed())
          || (known.hadLevel5() && peer.report.readableLevel() < FeatureLevel.LEVEL_5)
          || (isConfined && peer != self)) {
        allocation.revoke(peer);
      } else if (peer.isReachable && (peer == self || peer.is(MemberStatus.up()))) {
        eligible.add(peer);
      }
    }
    // A starting host runs no saga, or may have a wrong clock. That is only better than no host.
    var starting = eligible.stream().filter(it -> it.report.isStarting()).toList();
    if (starting.size() < eligible.size()) {
      starting.forEach(allocation::revoke);
      eligible.removeAll(starting);
    }
    int count = Collections.max(layout);
    boolean hasLevel5 = known.hadLevel5() || allHave(FeatureLevel.LEVEL_5, hosts);
    if (hasLevel5) { // Below it, a shard that moves cannot store that a pivot was not called.
      eligible.forEach(peer -> peer.report.preferred().forEach(it -> allocation.pin(it, peer)));
    }
    allocation.balance(count, eligible);
    var owners =
        IntStream.range(0, count)
            .mapToObj(it -> allocation.ownerOf(it).map(peer -> peer.host))
            .toList();
    var standbys =
        eligible.stream().map(it -> it.host).filter(it -> !owners.contains(Optional.of(it)));
    var next =
        new Table(
            layout,
            owners,
            isUpgraded(known),
            known.hasAllowedRows() || allHave(FeatureLevel.LEVEL_4, hosts),
            /* hasOnlyThisRelease= */ true,
            hasLevel5,
            standbys.toList());
    if (!next.equals(table)) {
      table = next;
      version++;
      return true;
    }
    return false;
  }

  private boolean has(Kind kind) {
    return peers.values().stream().anyMatch(it -> it.kind == kind);
  }

  /** A voter that is away may return with its old build, unless the journal rules that out. */
  private boolean areAllKnown() {
    return !has(Kind.UNKNOWN) && (votersHaveLevel5 || members().size() >= settings.voters());
  }

  private boolean allHave(int level, List<Peer> hosts) {
    return areAllKnown() && hosts.stream().allMatch(it -> it.report.featureLevel() >= level);
  }

  private boolean isUpgraded(Partitions.View known) {
    return settings.maxFeatureLevel() >= FeatureLevel.LEVEL_3
        && (areAllKnown() || known.wasUpgraded());
  }
}

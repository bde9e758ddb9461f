package dev.troupe.transactions.placement;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.actor.Actors;
import dev.troupe.transactions.placement.PartitionHost.Report;
import dev.troupe.transactions.placement.Partitions.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import scala.jdk.javaapi.DurationConverters;

/**
 * Runs once per name, and assigns its partitions to the hosts. It stores nothing: it first asks
 * every member what runs there. Any message may be lost, because each poll repeats what is missing.
 */
final class PartitionCoordinator {

  private record Layout(List<Integer> counts) {}

  private record MarginElapsed(long uid) {}

  private record Poll() {}

  private enum Kind {
    UNKNOWN,
    /** Has not registered the name. */
    ABSENT,
    /** Has registered the name with a build that would run all partitions itself. */
    UNPARTITIONED,
    HOST
  }

  /** What is known of a member. */
  private static final class Peer {
    private Member member;
    private Kind kind = Kind.UNKNOWN;
    private boolean isInitial;
    private boolean isReachable = true;
    private ActorRef<Object> host;
    private Report report;
    private long clockOffset;
    private long correction;

    private boolean is(MemberStatus status) {
      return (member == null ? MemberStatus.up() : member.status()) == status;
    }
  }

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** A member can register the name at any time. */
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(10);

  private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

  private final ActorContext<Object> context;
  private final TimerScheduler<Object> timers;
  private final String name;
  private final Partitions shared;
  private final Config config;
  private final Peer self = new Peer();
  private final Map<Long, Peer> peers = new LinkedHashMap<>();
  private final Allocation<Peer> allocation = new Allocation<>();
  private Cluster cluster;
  private List<Integer> layout = List.of();
  private Table table = Table.NONE;
  private long version;
  private boolean isPollingOften;

  static Behavior<Object> create(String name, Partitions shared, Partitions.Work work) {
    return Actors.withTimers(
        (context, timers) -> new PartitionCoordinator(context, timers, name, shared).start(work));
  }

  private PartitionCoordinator(
      ActorContext<Object> context, TimerScheduler<Object> timers, String name, Partitions shared) {
    this.context = context;
    this.timers = timers;
    this.name = name;
    this.shared = shared;
    this.config = context.getSystem().settings().config();
  }

  private Behavior<Object> start(Partitions.Work work) {
    var address = context.getSelf();
    context.watch(context.spawn(work.layout(it -> address.tell(new Layout(it))), "layout"));
    self.host = shared.host;
    self.isInitial = true;
    if (context.getSystem().settings().classicSettings().HasCluster()) {
      cluster = Cluster.get(context.getSystem());
      cluster.subscribe(Adapter.toClassic(address), MemberEvent.class, ReachabilityEvent.class);
    } else {
      peers.put(0L, self);
      poll(self);
    }
    return Behaviors.receive(Object.class)
        .onAnyMessage(this::receive)
        .onSignal(
            ChildFailed.class,
            failed -> {
              throw new IllegalStateException("cannot read the layout of " + name, failed.cause());
            })
        .build();
  }

  private Behavior<Object> receive(Object message) {
    switch (message) {
      case Layout it -> layout = it.counts();
      case CurrentClusterState state -> {
        peers.put(cluster.selfUniqueAddress().longUid(), self);
        state.getMembers().forEach(this::update);
        state.getUnreachable().forEach(it -> setReachable(it, false));
        peers.values().forEach(it -> it.isInitial = true);
      }
      case MemberEvent event -> update(event.member());
      case ReachabilityEvent event ->
          setReachable(event.member(), !(event instanceof UnreachableMember));
      case MarginElapsed(var uid) ->
          Optional.ofNullable(peers.remove(uid)).ifPresent(allocation::remove);
      case ActorIdentity identity -> identified(identity);
      case Report it ->
          peers.values().stream()
              .filter(peer -> it.host().equals(peer.host))
              .forEach(peer -> reported(peer, it));
      case Poll() -> peers.values().forEach(this::poll);
      default -> {
        shared.host.tell(new PartitionHost.Arrived(message));
        return Behaviors.same();
      }
    }
    // Members that have joined since this actor started have got no partition from a former one.
    if (!layout.isEmpty()
        && self.report != null
        && peers.values().stream().noneMatch(it -> it.isInitial && it.kind == Kind.UNKNOWN)) {
      decide();
    }
    schedulePoll();
    return Behaviors.same();
  }

  private void update(Member member) {
    long uid = member.uniqueAddress().longUid();
    if (member.dataCenter().equals(cluster.selfDataCenter())) {
      Peer peer = peers.computeIfAbsent(uid, any -> new Peer());
      peer.member = member;
      poll(peer);
      if (peer.is(MemberStatus.removed())) {
        // It may run its partitions until it learns of its removal.
        var margin = DurationConverters.toJava(cluster.downingProvider().downRemovalMargin());
        timers.startSingleTimer(new MarginElapsed(uid), margin);
      }
    }
  }

  private void setReachable(Member member, boolean isReachable) {
    peers.getOrDefault(member.uniqueAddress().longUid(), new Peer()).isReachable = isReachable;
  }

  private void schedulePoll() {
    boolean isUnsettled =
        table.hosts().contains(Optional.empty())
            || peers.values().stream()
                .anyMatch(
                    it ->
                        it.kind == Kind.UNKNOWN
                            || it.report != null && it.report.version() != version);
    if (cluster != null && (isUnsettled && !isPollingOften || !timers.isTimerActive(new Poll()))) {
      isPollingOften = isUnsettled;
      timers.startSingleTimer(new Poll(), isUnsettled ? POLL_INTERVAL : IDLE_POLL_INTERVAL);
    }
  }

  private void poll(Peer peer) {
    if (peer.is(MemberStatus.removed())) {
      return;
    }
    if (peer.host == null) {
      lookUp(peer, Candidate.actorName(Placement.PREFIX + name));
    } else {
      peer.host.tell(new PartitionHost.Probe(context.getSelf()));
      sendTable(peer);
    }
  }

  private void lookUp(Peer peer, String actor) {
    var classic = Adapter.toClassic(context);
    var request = new Identify(peer.member.uniqueAddress().longUid() + " " + actor);
    classic
        .actorSelection(peer.member.address() + "/system/" + actor)
        .tell(request, classic.self());
  }

  /** A host starts before its node's candidate, and stops its partitions before that stops. */
  private void identified(ActorIdentity identity) {
    String[] id = identity.correlationId().toString().split(" ");
    Peer peer = peers.get(Long.parseLong(id[0]));
    boolean isHost = id[1].startsWith(Partitions.PREFIX);
    if (peer == null || peer.host != null) {
      return;
    }
    if (identity.getActorRef().isEmpty()) {
      peer.kind = isHost ? Kind.UNPARTITIONED : Kind.ABSENT;
    } else if (isHost) {
      peer.host = Adapter.toTyped(identity.getActorRef().get());
      poll(peer);
    } else {
      lookUp(peer, Partitions.PREFIX + name);
    }
  }

  private void reported(Peer peer, Report report) {
    boolean isFirst = peer.report == null;
    peer.kind = Kind.HOST;
    peer.report = report;
    if (report.isLeaving()) {
      allocation.revoke(peer);
    }
    allocation.report(peer, report.held(), report.isLeaving() || report.version() == version);
    long offset = report.timeMillis() - shared.ownTime().toEpochMilli();
    peer.clockOffset = isFirst ? offset : Math.max(peer.clockOffset, offset); // the least delayed
    if (isFirst) {
      table = Table.NONE; // so that the next decision is sent
    }
  }

  private void decide() {
    var hosts = peers.values().stream().filter(it -> it.kind == Kind.HOST).toList();
    // The next owner of the name then expects that all of its work has stopped with this actor.
    boolean isConfined =
        has(Kind.UNPARTITIONED)
            || cluster != null && !config.getString("pekko.cluster.singleton.use-lease").isEmpty();
    var eligible = new ArrayList<Peer>();
    for (Peer peer : hosts) {
      if (peer.report.isLeaving()
          || peer.is(MemberStatus.removed())
          || shared.hasAllowedRows && peer.report.featureLevel() == 0
          || isConfined && peer != self) {
        allocation.revoke(peer);
      } else if (peer.isReachable && (peer == self || peer.is(MemberStatus.up()))) {
        eligible.add(peer);
      }
    }
    int count = Collections.max(layout);
    allocation.balance(count, eligible);
    var owners =
        IntStream.range(0, count).mapToObj(it -> allocation.ownerOf(it).map(peer -> peer.host));
    var next = new Table(layout, owners.toList(), isUpgraded(), allowsRows(hosts));
    if (correctClocks(
            hosts.stream().filter(it -> it == self || !it.is(MemberStatus.removed())).toList())
        || !next.equals(table)) {
      table = next;
      version++;
      hosts.forEach(this::sendTable);
    }
  }

  private boolean has(Kind kind) {
    return peers.values().stream().anyMatch(it -> it.kind == kind);
  }

  /** A voter that is away may return with its old build. */
  private boolean areAllKnown() {
    long members = peers.values().stream().filter(it -> !it.is(MemberStatus.removed())).count();
    return !has(Kind.UNKNOWN)
        && (cluster == null || members >= config.getList("troupe.voters").size());
  }

  private boolean allowsRows(List<Peer> hosts) {
    return shared.hasAllowedRows
        || isUpgraded()
            && areAllKnown()
            && hosts.stream().allMatch(it -> it.report.featureLevel() >= FeatureLevel.LEVEL_4);
  }

  private boolean isUpgraded() {
    return config.getInt("troupe.replicated-log.max-feature-level") >= FeatureLevel.LEVEL_3
        && !has(Kind.UNPARTITIONED)
        && (areAllKnown() || shared.wasUpgraded);
  }

  /** Moves the hosts to the median of their clocks, and returns whether that changes anything. */
  private boolean correctClocks(List<Peer> hosts) {
    long[] offsets = hosts.stream().mapToLong(it -> it.clockOffset).sorted().toArray();
    // If the hosts are evenly divided, the time stays as it is.
    long median =
        Math.clamp(
            shared.correctionMillis,
            offsets[(offsets.length - 1) / 2],
            offsets[offsets.length / 2]);
    var wrong =
        hosts.stream()
            .filter(
                it -> Math.abs(it.clockOffset + it.correction - median) > CLOCK_TOLERANCE_MILLIS)
            .toList();
    wrong.forEach(it -> it.correction = median - it.clockOffset);
    return !wrong.isEmpty();
  }

  private void sendTable(Peer peer) {
    if (peer.report != null
        && peer.report.version() != version
        && !peer.is(MemberStatus.removed())) {
      peer.host.tell(
          new PartitionHost.Assign(peer.report.session(), version, table, peer.correction));
    }
  }
}

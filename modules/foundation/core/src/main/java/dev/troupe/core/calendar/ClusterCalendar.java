package dev.troupe.core.calendar;

import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** This node's view of the cluster's calendar. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class ClusterCalendar {

  /** A node that gets no reply for this long uses its own clock. */
  public static final Duration REPLY_TIMEOUT = Duration.ofMinutes(1);

  private static final List<String> NODE_LISTS =
      List.of("troupe.voters", "troupe.replicated-log.voters", "troupe.cluster-journal.nodes");

  private static final PerSystem<AtomicReference<ClusterCalendar>> INSTANCE =
      new PerSystem<>(system -> new AtomicReference<>());

  final NodeContext node;
  volatile List<NodeId> others = List.of();

  /** The other nodes whose clocks are read while no voter is found. Empty on a voter. */
  volatile List<NodeId> standIns = List.of();

  private final Map<String, List<NodeId>> voters = new TreeMap<>();
  private final Map<String, List<NodeId>> hosts = new TreeMap<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final SkippedTime skipped;
  private final long startedAt;
  private volatile Optional<ActorRef<ClockReader.Message>> reader = Optional.empty();

  private volatile Agreement agreement;
  private volatile boolean isContradicted;

  /** Whether the agreement was made when no other clock was known. */
  private boolean wasSingle;

  /** Whether this node has joined other hosts since the last round. */
  private boolean hasJoined;

  private ClusterCalendar(NodeContext node, SkippedTime skipped) {
    this.node = node;
    this.skipped = skipped;
    this.startedAt = millis();
    this.agreement = new Agreement(wallOrigin(), false, Optional.empty());
  }

  /** Returns the calendar, and starts it on first use. */
  public static ClusterCalendar of(ActorSystem<?> system, NodeContext node) {
    var instance = INSTANCE.in(system);
    var created = new ClusterCalendar(node, SkippedTime.of(system));
    if (instance.compareAndSet(null, created)) {
      var config = system.settings().config();
      for (String list : NODE_LISTS) {
        if (config.hasPath(list)) {
          created.setVoters(list, config.getStringList(list).stream().map(NodeId::new).toList());
        }
      }
      created.reader =
          Optional.of(OwnThreads.start(system, "troupe-calendar", ClockReader.create(created)));
    }
    return Objects.requireNonNull(instance.get());
  }

  /**
   * Returns the time of this node's wall clock, or that of the calendar if the other voters show
   * the clock to be wrong by more than a second. It does not start a calendar.
   */
  public static Instant correctedWallTime(ActorSystem<?> system, NodeContext node) {
    Instant wall = node.wall().now();
    return Optional.ofNullable(INSTANCE.in(system).get())
        .filter(it -> it.isAgreed() && !it.others.isEmpty())
        .map(ClusterCalendar::withoutSkips)
        .filter(it -> Duration.between(it, wall).abs().compareTo(Duration.ofSeconds(1)) > 0)
        .orElse(wall);
  }

  /**
   * Replaces the voters that a group or a setting names. The clocks of all those are read.
   *
   * @param source the name of the group or the setting
   */
  public synchronized void setVoters(String source, Collection<NodeId> nodes) {
    voters.put(source, List.copyOf(nodes));
    chooseClocks();
  }

  /**
   * Replaces the nodes that share some work with this one. Their clocks stand in for those of
   * voters.
   *
   * @param nodes first the one whose time stays if the clocks are evenly divided
   */
  public synchronized void setHosts(String work, List<NodeId> nodes) {
    boolean joins = hosts.isEmpty() && !nodes.getFirst().equals(node.id());
    hosts.put(work, List.copyOf(nodes));
    chooseClocks();
    hasJoined = hasJoined || (joins && !standIns.isEmpty());
  }

  private void chooseClocks() {
    var before = List.of(others, standIns);
    boolean isVoter = voters.values().stream().anyMatch(it -> it.contains(node.id()));
    others = othersIn(voters);
    standIns = isVoter ? List.of() : othersIn(hosts);
    if (!before.equals(List.of(others, standIns))) {
      reader.ifPresent(it -> it.tell(ClockReader.Signal.BEGIN));
    }
  }

  private List<NodeId> othersIn(Map<String, List<NodeId>> lists) {
    var all = new TreeSet<NodeId>();
    lists.values().forEach(all::addAll);
    all.remove(node.id());
    return List.copyOf(all);
  }

  /** Takes a round of readings, and returns the new agreement. */
  synchronized Agreement update(long own, List<Agreement.Reading> readings) {
    long before = agreement.origin();
    boolean isSingle = others.isEmpty() && standIns.isEmpty();
    var known = isPremature() ? new Agreement(own, false, Optional.empty()) : agreement;
    agreement = known.after(own, readings, isSingle, millis());
    wasSingle = isSingle;
    hasJoined = false;
    isContradicted = isContradicted || (!agreement.isAgreed() && !readings.isEmpty());
    if (agreement.origin() != before) {
      listeners.forEach(Runnable::run);
    }
    return agreement;
  }

  /**
   * Calls the listener after each change of the {@link #origin}. It must not block.
   *
   * @return what ends the calls
   */
  public Runnable onJump(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Returns the calendar's time at which {@link #monotonic} was zero. */
  public Instant origin() {
    return Instant.ofEpochMilli(agreement.origin());
  }

  public MonotonicClock monotonic() {
    return node.monotonic();
  }

  /** Returns the time. Until it {@link #isAgreed}, that is the time of this node's wall clock. */
  public Instant now() {
    return withoutSkips().plus(skipped.total());
  }

  /** Returns the time that clocks are compared with: a test's skips move none of them. */
  public Instant withoutSkips() {
    return Instant.ofEpochMilli(agreement.origin() + millis());
  }

  /** Returns whether another clock has confirmed the time, or there is none. */
  public synchronized boolean isAgreed() {
    return agreement.isAgreed() && !isPremature();
  }

  private boolean isPremature() {
    return wasSingle && (hasJoined || !others.isEmpty());
  }

  /** Returns whether another clock has disagreed before the time was agreed. */
  public boolean isContradicted() {
    return isContradicted;
  }

  /** Returns whether the time is agreed, or no other node has replied for a minute. */
  public boolean isUsable() {
    return isAgreed() || (!isContradicted && age().compareTo(REPLY_TIMEOUT) >= 0);
  }

  /** Returns whether a node whose clock is read is known to run a calendar, and so should reply. */
  public boolean expectsReply() {
    var readers = node.discovery().peers(ClockReader.KEY);
    return Stream.concat(others.stream(), standIns.stream())
        .anyMatch(it -> isHost(it) || readers.find(it).isPresent());
  }

  private synchronized boolean isHost(NodeId other) {
    return othersIn(hosts).contains(other);
  }

  /** Begins a round of readings, unless one is in progress. */
  public void readClocks() {
    reader.ifPresent(it -> it.tell(ClockReader.Signal.BEGIN_IF_IDLE));
  }

  /** Returns for how long it has run. */
  public Duration age() {
    return Duration.ofMillis(millis() - startedAt);
  }

  long millis() {
    return Math.floorDiv(node.monotonic().nanos(), 1_000_000);
  }

  long wallOrigin() {
    return node.wall().now().minusNanos(node.monotonic().nanos()).toEpochMilli();
  }
}

package dev.troupe.core.calendar;

import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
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
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** This node's view of the cluster's calendar. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class ClusterCalendar {

  /** A node that gets no reply for this long uses its own clock. Earlier releases never reply. */
  static final Duration REPLY_TIMEOUT = Duration.ofMinutes(1);

  private static final List<String> NODE_LISTS =
      List.of("troupe.voters", "troupe.replicated-log.voters", "troupe.cluster-journal.nodes");

  private static final PerSystem<AtomicReference<ClusterCalendar>> INSTANCE =
      new PerSystem<>(system -> new AtomicReference<>());

  final NodeContext node;
  volatile List<NodeId> others = List.of();
  private final Map<String, List<NodeId>> voters = new TreeMap<>();
  private final SkippedTime skipped;
  private final long startedAt;
  private volatile Optional<ActorRef<ClockReader.Message>> reader = Optional.empty();

  // Only the ClockReader changes these.
  volatile Agreement agreement;
  volatile boolean isContradicted;

  /** Whether the agreement was made when no other voter was known. */
  volatile boolean wasSingle;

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
    var all = new TreeSet<NodeId>();
    voters.values().forEach(all::addAll);
    all.remove(node.id());
    if (!others.equals(List.copyOf(all))) {
      others = List.copyOf(all);
      reader.ifPresent(it -> it.tell(ClockReader.Signal.BEGIN));
    }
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
  public boolean isAgreed() {
    return agreement.isAgreed() && !isPremature();
  }

  boolean isPremature() {
    return wasSingle && !others.isEmpty();
  }

  /** Returns whether another clock has disagreed before the time was agreed. */
  public boolean isContradicted() {
    return isContradicted;
  }

  /** Returns whether the time is agreed, or no other node has replied for a minute. */
  public boolean isUsable() {
    return isAgreed() || (!isContradicted && age().compareTo(REPLY_TIMEOUT) >= 0);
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

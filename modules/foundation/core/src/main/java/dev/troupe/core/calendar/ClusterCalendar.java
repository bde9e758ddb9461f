package dev.troupe.core.calendar;

import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** This node's view of the cluster's calendar. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class ClusterCalendar {

  /** A node that gets no reply for this long uses its own clock. Earlier releases never reply. */
  static final Duration REPLY_TIMEOUT = Duration.ofMinutes(1);

  private static final PerSystem<AtomicReference<ClusterCalendar>> INSTANCE =
      new PerSystem<>(system -> new AtomicReference<>());

  final NodeContext node;
  final Set<NodeId> others = new ConcurrentSkipListSet<>();
  private final long startedAt;

  // Only the ClockReader changes these.
  volatile Agreement agreement;
  volatile boolean isContradicted;

  private ClusterCalendar(NodeContext node) {
    this.node = node;
    this.startedAt = millis();
    this.agreement = new Agreement(wallOrigin(), false, Optional.empty());
  }

  /** Returns the calendar, and starts it on first use. */
  public static ClusterCalendar of(ActorSystem<?> system, NodeContext node) {
    var instance = INSTANCE.in(system);
    var created = new ClusterCalendar(node);
    if (instance.compareAndSet(null, created)) {
      var voters = system.settings().config().getStringList("troupe.voters");
      created.include(voters.stream().map(NodeId::new).toList());
      OwnThreads.start(system, "troupe-calendar", ClockReader.create(created));
    }
    return Objects.requireNonNull(instance.get());
  }

  /** Also reads the clocks of these nodes, such as voters that the settings do not list. */
  public void include(Collection<NodeId> voters) {
    voters.stream().filter(it -> !it.equals(node.id())).forEach(others::add);
  }

  /** Returns the time. Until it {@link #isAgreed}, that is the time of this node's wall clock. */
  public Instant now() {
    return Instant.ofEpochMilli(agreement.origin() + millis());
  }

  /** Returns whether another clock has confirmed the time, or there is none. That stays so. */
  public boolean isAgreed() {
    return agreement.isAgreed();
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

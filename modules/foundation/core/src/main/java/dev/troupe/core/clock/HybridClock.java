package dev.troupe.core.clock;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.node.NodeContext;
import dev.troupe.time.hybrid.HybridTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The hybrid logical clock of a node. Every event after the receipt of a message has a later
 * timestamp than every event before that message was sent. Thread-safe.
 */
public final class HybridClock {

  /** Lets the remoting instrument find the clock of its actor system. */
  private static final PerSystem<AtomicReference<HybridClock>> SLOT =
      new PerSystem<>(system -> new AtomicReference<>());

  private final NodeContext node;
  private final long maxOffset;
  private final AtomicReference<HybridTime> last = new AtomicReference<>(HybridTime.ZERO);

  private final Skew skew;

  private boolean isWrong;
  private volatile boolean ended;

  /** The largest lead, in milliseconds, of a timestamp that was rejected since the last check. */
  private final AtomicLong refused = new AtomicLong();

  /** The name of the last alarm that was traced, or empty. */
  private String told = "";

  HybridClock(NodeContext node, Duration maxOffset) {
    this.node = node;
    this.maxOffset = maxOffset.toMillis();
    this.skew = new Skew(node.id().name().hashCode(), this.maxOffset);
  }

  /**
   * Wraps an actor that uses the node's hybrid clock. A node has only one such clock. The actor
   * starts once the clock is certain to be later than before the last restart, and stops if the
   * clock is found to be wrong.
   *
   * @param actor creates the behavior when the clock is ready; messages are stashed until then
   */
  public static <T> Behavior<T> keeping(
      NodeContext node, ClockSettings settings, Function<HybridClock, Behavior<T>> actor) {
    return ClockKeeper.before(node, new HybridClock(node, settings.maxOffset()), actor);
  }

  /** Makes the remote messages of this actor system carry this clock's time. */
  void follow(ActorSystem<?> system) {
    SLOT.in(system).set(this);
  }

  /** Returns the clock of an actor system, if it has one. */
  public static Optional<HybridClock> of(ActorSystem<?> system) {
    return system.hasExtension(SLOT)
        ? Optional.ofNullable(SLOT.in(system).get())
        : Optional.empty();
  }

  /**
   * Returns a timestamp that is later than every timestamp issued or adopted so far.
   *
   * @throws IllegalStateException if this clock was found to be wrong, or its actor has stopped
   */
  public HybridTime now() {
    if (ended) {
      throw new IllegalStateException(
          "the hybrid clock no longer issues timestamps: it was found to be wrong, or its "
              + "actor has stopped");
    }
    return next();
  }

  private HybridTime next() {
    Instant wall = node.wall().now();
    return last.updateAndGet(before -> before.next(wall));
  }

  /** Returns the metadata for a message that is sent now. */
  public ClockStamp stamp() {
    return skew.stamp(next(), node.wall().now().toEpochMilli());
  }

  /**
   * Advances the clock with the metadata of a received message.
   *
   * @return false if the timestamp is more than {@code max-offset} ahead and was therefore not
   *     adopted
   */
  public boolean hear(ClockStamp stamp) {
    Instant wall = node.wall().now();
    skew.hear(stamp, wall.toEpochMilli());
    long ahead = stamp.time().millis() - wall.toEpochMilli();
    if (ahead > maxOffset) {
      refused.accumulateAndGet(ahead, Math::max);
      return false;
    }
    last.updateAndGet(own -> own.next(stamp.time(), wall));
    return true;
  }

  /** Returns the largest offset to another node's clock that recent messages prove. */
  public Duration skew() {
    return Duration.ofMillis(skew.largest());
  }

  /**
   * Traces an alarm if the clock offset has become large. Called once per second.
   *
   * @throws ClockOffsetException if this clock disagrees with most others in two consecutive checks
   */
  void check() {
    long apart = skew().toMillis();
    node.trace().measure("clock-checked", "seconds", apart / 1e3);
    boolean wasWrong = isWrong;
    isWrong = skew.isOutlier();
    if (wasWrong && isWrong) { // in one check, it may just be first to repeat a leap second
      throw new ClockOffsetException(
          "this node's clock differs by up to %d ms from those of most others, but only %d ms are allowed (troupe.clock.max-offset): synchronize the clock"
              .formatted(apart, maxOffset));
    }
    apart = Math.max(apart, refused.getAndSet(0));
    String alarm = apart > maxOffset ? "clock-refused" : apart > maxOffset / 2 ? "clock-skew" : "";
    if (!alarm.isEmpty() && !alarm.equals(told)) {
      node.trace().emit(alarm, "apart-ms", apart);
    }
    told = alarm;
    skew.forget();
  }

  /** Called when the actor that persists the bound has stopped. */
  void end() {
    ended = true;
  }

  /** Called when the first bound is on disk. */
  void begin() {
    ended = false;
  }

  /** In milliseconds. */
  long maxOffset() {
    return maxOffset;
  }

  /** Returns an upper bound of all timestamps issued within this time, whatever is received. */
  HybridTime neverLaterWithin(Duration time) {
    long heard = node.wall().now().toEpochMilli() + maxOffset;
    long latest = Math.max(heard, next().millis());
    return HybridTime.first(Instant.ofEpochMilli(latest).plus(time));
  }

  /** Advances the clock to at least this time. */
  void atLeast(HybridTime time) {
    last.updateAndGet(own -> own.isAfter(time) ? own : time);
  }
}

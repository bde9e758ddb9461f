package dev.troupe.core.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The time that a test has skipped. Due times count it, but leases and timeouts do not. All nodes
 * of a test share one instance. Any thread may read it, and one may skip.
 */
public final class SkippedTime extends Setup {
  private static final SkippedTime NONE = new SkippedTime();

  /** Job queues round their due times up to this. */
  private static final Duration RESOLUTION = Duration.ofMillis(50);

  private static final int EARLY_KEY_BITS = 1 << 18;

  /** The wait of one skip for the work that falls due. */
  public interface Waiter {
    /** Waits a moment for this work, or throws if the timeout has passed. */
    void pause(String work);

    /** Starts the timeout again, up to {@link #MAX_TIMEOUTS} in all. */
    void progressed();

    int MAX_TIMEOUTS = 10;
  }

  /** For each idempotency key, the skipped time at which it was first used, or used again. */
  private final Map<String, Duration> keyBirths = new ConcurrentSkipListMap<>();

  /** Hashes of the keys used before the first skip, so that a run without one does not grow. */
  private final BitSet earlyKeys = new BitSet();

  private volatile Duration total = Duration.ZERO;

  /** Returns the system's instance. Outside tests it stays at zero. */
  public static SkippedTime of(ActorSystem<?> system) {
    return system.classicSystem().settings().setup().get(SkippedTime.class).orElse(NONE);
  }

  public Duration total() {
    return total;
  }

  /**
   * Returns the idempotency key to send in place of the caller's. That is another one only after a
   * test has skipped the key's TTL. The stored key expires by a clock that leases share, which a
   * skip must not move.
   *
   * @param scope within which keys are compared
   */
  public static String key(
      ActorSystem<?> system, String scope, String key, Function<Keys, Duration> ttlOf) {
    SkippedTime skipped = of(system);
    Duration now = skipped.total;
    if (skipped.equals(NONE)
        || key == null
        || key.isEmpty()) { // The caller rejects an invalid key.
      return key;
    }
    String name = scope + "/" + key;
    int bit = Math.floorMod(name.hashCode(), EARLY_KEY_BITS);
    synchronized (skipped.earlyKeys) {
      if (now.isZero()) {
        skipped.earlyKeys.set(bit);
        return key;
      } else if (skipped.earlyKeys.get(bit)) {
        skipped.keyBirths.putIfAbsent(name, Duration.ZERO);
      }
    }
    Duration ttl = ttlOf.apply(new Keys(system.settings().config()));
    Duration birth =
        skipped.keyBirths.merge(
            name, now, (old, any) -> now.minus(old).compareTo(ttl) < 0 ? old : now);
    return birth.compareTo(ttl) < 0
        ? key
        : UUID.nameUUIDFromBytes((birth + key).getBytes(UTF_8)).toString();
  }

  /**
   * Moves from one due time to the next, and lets the work of each finish before it goes on.
   *
   * @param survey has each {@link DueWork} start what is due, and returns their replies
   */
  public void skip(Duration time, Supplier<List<Outlook>> survey, Waiter waiter) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("Cannot skip %s: time only moves forward".formatted(time));
    }
    Duration end = total.plus(time);
    Optional<Duration> next = settle(survey, waiter);
    while (!total.equals(end)) {
      total = Collections.min(List.of(end, next.map(total::plus).orElse(end)));
      next = settle(survey, waiter);
    }
    if (next.filter(it -> it.compareTo(RESOLUTION) <= 0).isPresent()) {
      total = total.plus(RESOLUTION);
      settle(survey, waiter);
    }
  }

  /**
   * Work passes between the components, as when a step enqueues a job. So all are idle only if two
   * surveys find that, and nothing has happened between them.
   *
   * @return the time until more work is due
   */
  private static Optional<Duration> settle(Supplier<List<Outlook>> survey, Waiter waiter) {
    Optional<List<Long>> before = Optional.empty();
    boolean wasIdle = false;
    while (true) {
      List<Outlook> all = survey.get();
      Outlook sum = all.stream().reduce(Outlook.IDLE, Outlook::plus);
      var progress = Optional.of(all.stream().map(Outlook::progress).toList());
      boolean isIdle = sum.busy().isEmpty();
      if (!progress.equals(before)) {
        waiter.progressed();
      } else if (isIdle && wasIdle) {
        return sum.untilNext();
      }
      if (!isIdle || wasIdle) {
        waiter.pause(sum.busy().orElse("work that keeps arriving"));
      }
      before = progress;
      wasIdle = isIdle;
    }
  }
}

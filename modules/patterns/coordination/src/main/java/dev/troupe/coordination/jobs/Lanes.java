package dev.troupe.coordination.jobs;

import dev.troupe.coordination.jobs.Claims.Cause;
import dev.troupe.coordination.jobs.Claims.Lane;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides from which lanes a worker may claim, so that failing jobs cannot crowd out new ones. */
final class Lanes {
  /** Retries that fail again get a fifth of the worker's time. */
  private static final int PAUSE_PER_FAILED_RETRY = 4;

  private static final long MAX_PAUSE = Duration.ofMinutes(1).toNanos();

  /** For this long, unreadable jobs are left to the other workers. */
  private static final long UNREADABLE_PAUSE = Duration.ofSeconds(5).toNanos();

  private final int concurrency;
  private final Map<Lane, Long> pausedUntil = new EnumMap<>(Lane.class);

  Lanes(int concurrency) {
    this.concurrency = concurrency;
  }

  /** A job that has timed out will probably hang again, so that lane gets half of the permits. */
  List<Lane> openLanes(Collection<RunningJob> running, long now) {
    pausedUntil.values().removeIf(until -> until <= now);
    long suspects = running.stream().filter(it -> it.lane == Lane.TIMED_OUT).count();
    return Stream.of(Lane.values())
        .filter(lane -> lane != Lane.TIMED_OUT || suspects < Math.ceilDiv(concurrency, 2))
        .filter(lane -> !pausedUntil.containsKey(lane))
        .toList();
  }

  /** Returns when the next paused lane opens. */
  Optional<Long> nextOpening() {
    return pausedUntil.values().stream().min(Long::compare);
  }

  /** Ends the pauses after failed retries, and returns whether there was one. */
  boolean endPauses() {
    return pausedUntil.keySet().removeIf(it -> it != Lane.UNREADABLE);
  }

  void returned(RunningJob attempt, Cause cause, long now) {
    if (cause == Cause.UNREADABLE) {
      pausedUntil.put(Lane.UNREADABLE, now + UNREADABLE_PAUSE);
    } else if ((cause == Cause.FAILED && attempt.lane == Lane.FAILED)
        || (cause == Cause.TIMED_OUT && attempt.lane == Lane.TIMED_OUT)) {
      long pause = PAUSE_PER_FAILED_RETRY * (now - attempt.claimedAt) / concurrency;
      long from = Math.max(now, pausedUntil.getOrDefault(attempt.lane, now));
      pausedUntil.put(attempt.lane, Math.min(from + pause, now + MAX_PAUSE));
    }
  }
}

package dev.troupe.core.calendar;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What some {@link DueWork} is doing, and when it has something to do again.
 *
 * @param busy describes work that is due or running
 * @param untilNext positive
 * @param progress changes whenever work has been done, also while it is busy
 */
public record Outlook(Optional<String> busy, Optional<Duration> untilNext, long progress) {
  public static final Outlook IDLE = new Outlook(Optional.empty(), Optional.empty(), 0);

  public static Outlook busyWith(String work) {
    return new Outlook(Optional.of(work), Optional.empty(), 0);
  }

  /** Returns the outlook for work that is due after this time, or already. */
  public static Outlook due(String work, Duration left) {
    return left.isPositive() ? new Outlook(Optional.empty(), Optional.of(left), 0) : busyWith(work);
  }

  public Outlook plusProgress(long steps) {
    return new Outlook(busy, untilNext, progress + steps);
  }

  public Outlook plus(Outlook other) {
    return new Outlook(
        busy.or(other::busy),
        Stream.concat(untilNext.stream(), other.untilNext.stream()).min(Duration::compareTo),
        progress + other.progress);
  }
}

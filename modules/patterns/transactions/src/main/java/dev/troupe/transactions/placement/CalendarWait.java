package dev.troupe.transactions.placement;

import dev.troupe.core.calendar.ClusterCalendar;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Keeps a host from starting partitions while its clock may be wrong, because a shard ends its
 * overdue waits as soon as it starts. Mutable.
 */
final class CalendarWait {
  private static final Duration FIRST_WARNING = Duration.ofSeconds(5);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  private final ClusterCalendar calendar;
  private final LongConsumer warn;

  /** The calendar's age when this wait began. Before that, the node may have been alone. */
  private Optional<Duration> since = Optional.empty();

  private Duration nextWarning = FIRST_WARNING;

  /**
   * Creates the wait of one host.
   *
   * @param warn takes the seconds that the wait has lasted
   */
  CalendarWait(ClusterCalendar calendar, LongConsumer warn) {
    this.calendar = calendar;
    this.warn = warn;
  }

  /** Returns whether the time is agreed, or no other clock can be compared with this node's. */
  boolean isOver() {
    if (calendar.isAgreed()) {
      return true;
    }
    return !calendar.isContradicted()
        && (!calendar.expectsReply() || waited().compareTo(ClusterCalendar.REPLY_TIMEOUT) >= 0);
  }

  /** Asks for the missing readings, and warns of a long wait. Call it while a partition waits. */
  void poll() {
    since = since.or(() -> Optional.of(calendar.age()));
    if (!calendar.isContradicted()) {
      calendar.readClocks();
    }
    if (waited().compareTo(nextWarning) >= 0) {
      nextWarning = waited().plus(WARNING_INTERVAL);
      warn.accept(waited().toSeconds());
    }
  }

  private Duration waited() {
    return since.map(calendar.age()::minus).orElse(Duration.ZERO);
  }
}

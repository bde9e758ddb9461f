package dev.troupe.coordination.extension;

import dev.troupe.text.Texts;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ticks of a cron expression in a time zone, with the rules for daylight saving.
 *
 * @param text the expression and the zone, as they are stored
 */
record CronSchedule(String text, CronExpression times, ZoneId zone) {
  private static final int MAX_LENGTH = 1_000;
  private static final DateTimeFormatter TICK =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm:ss", Locale.ENGLISH);

  static CronSchedule parse(String expression, ZoneId zone) {
    try {
      if (expression.length() > MAX_LENGTH) {
        throw new IllegalArgumentException("use at most %d characters".formatted(MAX_LENGTH));
      }
      String text = expression.strip().replaceAll("\\s+", " ") + " " + zone;
      return new CronSchedule(text, CronExpression.parse(expression), zone);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Invalid cron expression '%s': %s".formatted(Texts.cut(expression, 100), e.getMessage()),
          e);
    }
  }

  /** Returns whether a stored {@link #text} has the same ticks, however it is spelled. */
  boolean isSameAs(String other) {
    if (other.equals(text)) {
      return true;
    }
    try {
      int end = other.lastIndexOf(' ');
      return end > 0
          && ZoneId.of(other.substring(end + 1)).getRules().equals(zone.getRules())
          && CronExpression.parse(other.substring(0, end)).equals(times);
    } catch (IllegalArgumentException | DateTimeException ofAnotherBuild) {
      return false;
    }
  }

  /** Returns the last tick at or before this time. */
  Instant latest(Instant time) {
    ZoneOffset offset = zone.getRules().getOffset(time);
    Instant tick = times.latest(LocalDateTime.ofInstant(time, offset)).toInstant(offset);
    var change = zone.getRules().previousTransition(time.plusNanos(1));
    if (change == null) {
      return tick;
    }
    // The new offset applies from the end of the repeated times, or the start of the skipped ones.
    Duration shift = times.matchesEveryHour() ? Duration.ZERO : change.getDuration().negated();
    if (tick.isBefore(change.getInstant().plus(shift))) {
      return latest(change.getInstant().minusSeconds(1));
    }
    return tick.isBefore(change.getInstant()) ? change.getInstant() : tick;
  }

  /** Returns the first tick after this time. */
  Instant next(Instant time) {
    Instant candidate = time;
    do {
      ZoneOffset offset = zone.getRules().getOffset(candidate);
      var change = zone.getRules().nextTransition(candidate);
      candidate = times.next(LocalDateTime.ofInstant(candidate, offset)).toInstant(offset);
      if (change != null && change.getInstant().isBefore(candidate)) {
        candidate = change.getInstant();
      }
    } while (!latest(candidate).equals(candidate));
    return candidate;
  }

  Duration untilNext(Instant now) {
    return Duration.between(now, next(now));
  }

  /** Returns the next three ticks, as local times with their days of the week. */
  String describeNext(Instant now) {
    return Stream.iterate(next(now), this::next)
        .limit(3)
        .map(it -> TICK.format(it.atZone(zone)))
        .collect(Collectors.joining(", "));
  }
}

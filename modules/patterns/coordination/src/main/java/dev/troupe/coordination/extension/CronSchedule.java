package dev.troupe.coordination.extension;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The ticks of a cron expression in a time zone. The library sees only fixed offsets, so the rules
 * for daylight saving are here.
 */
record CronSchedule(String text, ExecutionTime times, ZoneId zone, boolean isEveryHour) {
  private static final Pattern RANGE = Pattern.compile("(\\d+)-(\\d+)");

  static CronSchedule parse(String expression, ZoneId zone, Instant now) {
    var fields = List.of(expression.strip().split("\\s+"));
    var syntax =
        CronDefinitionBuilder.instanceDefinitionFor(
            fields.size() == 6 ? CronType.SPRING53 : CronType.UNIX);
    try {
      // The library reads SUN as 7, also at the start of a range.
      var cron = new CronParser(syntax).parse(expression.replaceAll("(?i)SUN-(?!SUN)", "0-"));
      // With six fields, it would silently use only the start of such a range.
      if (RANGE
          .matcher(cron.asString())
          .results()
          .anyMatch(it -> Integer.parseInt(it.group(1)) > Integer.parseInt(it.group(2)))) {
        throw new IllegalArgumentException("a range must ascend: write 22-2 as 22-23,0-2");
      }
      var times = ExecutionTime.forCron(cron);
      if (times.nextExecution(now.atZone(ZoneOffset.UTC)).isEmpty()) {
        throw new IllegalArgumentException("no date matches it");
      }
      boolean isEveryHour = fields.get(fields.size() - 4).equals("*");
      return new CronSchedule(String.join(" ", fields) + " " + zone, times, zone, isEveryHour);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          "Invalid cron expression '%s': %s".formatted(expression, e.getMessage()), e);
    }
  }

  /** Returns the last tick at or before this time. */
  Instant latest(Instant time) {
    var local = local(time.truncatedTo(ChronoUnit.SECONDS));
    Instant tick =
        times
            .lastExecution(local.plusSeconds(1))
            .map(ZonedDateTime::toInstant)
            .orElse(Instant.EPOCH);
    var change = zone.getRules().previousTransition(time.plusNanos(1));
    if (change == null) {
      return tick;
    }
    // The new offset applies from the end of the repeated times, or the start of the skipped ones.
    Duration shift = isEveryHour ? Duration.ZERO : change.getDuration().negated();
    if (tick.isBefore(change.getInstant().plus(shift))) {
      return latest(change.getInstant().minusSeconds(1));
    }
    return tick.isBefore(change.getInstant()) ? change.getInstant() : tick;
  }

  /** Returns the time until the next tick, unless the zone's offset changes first. */
  Optional<Duration> untilNext(Instant now) {
    return times
        .nextExecution(local(now.truncatedTo(ChronoUnit.SECONDS)))
        .map(it -> Duration.between(now, it.toInstant()));
  }

  private ZonedDateTime local(Instant time) {
    return time.atZone(zone.getRules().getOffset(time));
  }
}

package dev.troupe.coordination.extension;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cron grammar, compared with Spring's implementation. */
@Tag("sweep")
class CronTest {
  private static final LocalDateTime FROM = LocalDateTime.of(2026, 12, 25, 0, 0);
  private static final LocalDateTime UNTIL = FROM.plusYears(5);
  private static final List<String> WEEKDAYS =
      List.of("MON TUE WED THU FRI SAT SUN".split(" ", -1));

  private final Random random = new Random(1);

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String listOf(Supplier<String> item) {
    return Stream.generate(item).limit(random.nextInt(1, 3)).collect(joining(","));
  }

  private String item(int min, int max) {
    int first = random.nextInt(min, max + 1);
    String range = first + "-" + random.nextInt(first, max + 1);
    String step = "/" + random.nextInt(2, max);
    return pick("" + first, range, range + step, first + step);
  }

  private String day() {
    return pick(
        item(1, 31), "*/3", "L", "LW", "L-" + random.nextInt(1, 28), random.nextInt(2, 28) + "W");
  }

  private String weekday() {
    String name = WEEKDAYS.get(random.nextInt(7));
    // Unlike Spring, a step from Sunday or from * begins at the start of the week.
    return pick(
        item(1, 7).replaceFirst("^7/", "1/"),
        "0",
        name,
        "TUE-SUN",
        name + "L",
        name + "#" + random.nextInt(1, 5));
  }

  private static NavigableSet<LocalDateTime> matchesOfSpring(String expression) {
    var cron = org.springframework.scheduling.support.CronExpression.parse(expression);
    var all = new TreeSet<LocalDateTime>();
    for (var it = cron.next(FROM); it != null && it.isBefore(UNTIL); it = cron.next(it)) {
      all.add(it);
    }
    return all;
  }

  /** Applies the manual's rules for daylight saving to local times. */
  private static List<Instant> inZone(
      NavigableSet<LocalDateTime> times, ZoneId zone, boolean isHourly) {
    var ticks = new TreeSet<Instant>();
    for (LocalDateTime time : times) {
      var offsets = zone.getRules().getValidOffsets(time);
      if (isHourly) {
        offsets.forEach(it -> ticks.add(time.toInstant(it)));
      } else if (offsets.isEmpty()) {
        ticks.add(zone.getRules().getTransition(time).getInstant());
      } else {
        ticks.add(time.toInstant(offsets.getFirst()));
      }
    }
    return List.copyOf(ticks);
  }

  private static List<Instant> ticks(String expression, ZoneId zone) {
    var schedule = CronSchedule.parse(expression, zone);
    var all = new ArrayList<Instant>();
    Instant first = FROM.atZone(zone).toInstant();
    Instant tick = schedule.latest(UNTIL.atZone(zone).toInstant().minusSeconds(1));
    while (tick.isAfter(first)) {
      all.add(tick);
      tick = schedule.latest(tick.minusSeconds(1));
    }
    return all.reversed();
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {"UTC", "Europe/Berlin", "America/Santiago", "Australia/Lord_Howe", "Asia/Tehran"})
  void ticksOfFiveYearsAgreeWithSpring(String name) {
    var zone = ZoneId.of(name);
    random.setSeed(name.hashCode());
    for (int i = 0; i < 30; i++) {
      String time = random.nextInt(60) + " " + pick("0", "2", "23", "1-3", "0/7");
      String day = pick("*", listOf(this::day));
      String month = pick("*", "*", "FEB", "MAR-OCT", listOf(() -> item(1, 12)));
      String weekday = pick("?", listOf(this::weekday));
      var byDay = matchesOfSpring(String.join(" ", "0", time, day, month, "*"));
      var byWeekday = matchesOfSpring(String.join(" ", "0", time, "*", month, weekday));
      var both = new TreeSet<>(byDay);
      both.retainAll(byWeekday);
      var either = new TreeSet<>(byDay);
      either.addAll(byWeekday);
      String crontab = String.join(" ", time, day, month, weekday);
      if (!both.isEmpty()) {
        assertThat(ticks("0 " + crontab, zone))
            .as("0 " + crontab)
            .isEqualTo(inZone(both, zone, false));
        var expected = day.equals("*") || weekday.equals("?") ? both : either;
        assertThat(ticks(crontab, zone)).as(crontab).isEqualTo(inZone(expected, zone, false));
      }
    }
    assertThat(ticks("15 0-23 * * SUN", zone))
        .isEqualTo(inZone(matchesOfSpring("0 15 * * * SUN"), zone, true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "@daily | 0 0 * * *",
        "@midnight | 0 0 0 ? * *",
        "@hourly | 0 0-23 * * *",
        "@weekly | 0 0 * * 7",
        "@monthly | 0 0 1 jan-dec ?",
        "@yearly | @ANNUALLY",
        "/15 * * * * | 0,15,30,45 */1 * * *",
        "0 7 * * SUN-TUE | 0 7 * * 7-2",
        "0 7 * * FRI-SUN | 0 7 * * 5-0",
        "0 7 * * 7-7 | 0 7 * * SUN-SUN",
        "0 7 * * */2 | 0 7 * * 7/2",
        "0 7 * * 0-7 | 0 7 * * *",
        "0 0 7 15,L * ? | 0 7 L-0,15 * *",
        "0 0 7 1-7 * MON | 0 7 * * MON#1"
      })
  void spellingsOfOneScheduleAreTheSame(String one, String other) {
    var zone = ZoneId.of("Europe/Berlin");
    var schedule = CronSchedule.parse(one, zone);
    assertThat(schedule.isSameAs(CronSchedule.parse(other, zone).text())).isTrue();
    assertThat(schedule.isSameAs(CronSchedule.parse(other, ZoneOffset.UTC).text())).isFalse();
    assertThat(schedule.isSameAs(CronSchedule.parse("1 2 3 4 *", zone).text())).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "0 0 0 29 2 MON, 2100-01-01T00:00:00Z, 2072-02-29T00:00:00Z",
    "0 0 31W * *, 2027-11-30T12:00:00Z, 2027-10-29T00:00:00Z",
    "0 0 1W * *, 2027-05-04T00:00:00Z, 2027-05-03T00:00:00Z",
    "0 0 L-30 * *, 2027-04-30T00:00:00Z, 2027-03-01T00:00:00Z",
    "0 0 * * FRI#5, 2027-03-31T00:00:00Z, 2027-01-29T00:00:00Z"
  })
  void rareDatesAreFound(String expression, Instant now, Instant latest) {
    assertThat(CronSchedule.parse(expression, ZoneOffset.UTC).latest(now)).isEqualTo(latest);
  }

  @ParameterizedTest
  @CsvSource({
    "0 24 * * *, is not valid in the hour: use a number from 0 to 23",
    "*/0 * * * *, use a number from 1 to 60",
    "0 0 * * MON#6, use a number from 1 to 5",
    "0 0 31W 2 *, no date matches it",
    "@reboot, a nickname such as @daily"
  })
  void errorNamesTheValueAndTheRemedy(String expression, String message) {
    assertThatThrownBy(() -> CronSchedule.parse(expression, ZoneOffset.UTC))
        .hasMessageContaining(message);
  }

  @Tag("slow")
  @Test
  void mutatedExpressionTicksOrIsRejected() {
    String alphabet = "0123456789*?/-,#LW @é\t";
    Instant now = FROM.toInstant(ZoneOffset.UTC);
    int accepted = 0;
    for (int i = 0; i < 2_000; i++) {
      var text = new StringBuilder(pick("*/5 1-3 15W,L-2 2 5L,1#2", "0 0 7 1-31/2 * 0-7"));
      text.setCharAt(
          random.nextInt(text.length()), alphabet.charAt(random.nextInt(alphabet.length())));
      try {
        var schedule = CronSchedule.parse(text.toString(), ZoneOffset.UTC);
        Instant next = now.plus(schedule.untilNext(now));
        assertThat(schedule.latest(next)).as("%s", text).isEqualTo(next).isAfter(now);
        accepted++;
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageStartingWith("Invalid cron expression");
      }
    }
    assertThat(accepted).isGreaterThan(100);
  }

  @ParameterizedTest
  @CsvSource({
    "0 7 * * MON, 2027-03-27T12:00:00Z, 2027-03-29T05:00:00Z",
    "30 2 * * *, 2027-03-27T12:00:00Z, 2027-03-28T01:00:00Z",
    "30 2 * * *, 2027-10-31T01:10:00Z, 2027-11-01T01:30:00Z",
    "30 * * * *, 2027-10-31T00:40:00Z, 2027-10-31T01:30:00Z",
    "0 0 1 1 *, 2027-07-01T00:00:00Z, 2027-12-31T23:00:00Z"
  })
  void nextTickFollowsDaylightSaving(String expression, Instant now, Instant next) {
    var schedule = CronSchedule.parse(expression, ZoneId.of("Europe/Berlin"));
    assertThat(now.plus(schedule.untilNext(now))).isEqualTo(next);
  }

  /** The expectations come from runs of Quartz 2.5.0 and Spring 7.0, and from Vixie's source. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 45 5 ? * 2-6 | [QUARTZ]",
        "0 0 0 ? * 1,7 | [QUARTZ]",
        "0 0 0 ? * 6L | [QUARTZ]",
        "0 0 0 ? * 6#3 | [QUARTZ]",
        "0 0 0 ? * L | [QUARTZ]",
        "0 0 0 ? * mon-fri/2 | [QUARTZ]",
        "0 0 0 1 FEB/3 ? | [QUARTZ]",
        "0 0 0 ? * 7/2 | [QUARTZ, SPRING]",
        "0 0 0 ? * */2 | [SPRING]",
        "0 0 0 * * SUN/2 | [SPRING]",
        "0 7 */2 * MON | [VIXIE]",
        "0 7 1 * */2 | [VIXIE]",
        "0 0 0 ? * 1-7 | []",
        "0 0 0 ? * 1/1 | []",
        "0 0 0 ? * 0-4 | []",
        "0 0 0 * * 1-5 | []",
        "0 0 0 ? * FRI#2 | []",
        "0 0 0 ? * MON-FRI | []",
        "0 0 0 */10 * ? | []",
        "0 7 1-31/2 * MON | []",
        "0 7 */2 * * | []",
        "0 7 * * 1-5 | []",
        "@weekly | []"
      })
  void dialectsThatRunAnExpressionOnOtherDaysAreFound(String expression, String dialects) {
    assertThat(Stream.of(CronDialect.values()).filter(it -> it.disagreesAbout(expression)).toList())
        .hasToString(dialects);
  }
}

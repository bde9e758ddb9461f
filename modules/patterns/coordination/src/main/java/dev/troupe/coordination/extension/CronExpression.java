package dev.troupe.coordination.extension;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The local dates and times that a cron expression matches. {@code JobQueue.schedule} has the
 * grammar. Two expressions are equal if they match the same times, however they are spelled.
 *
 * @param times the seconds of the day
 * @param dates the days of the {@link #CYCLE}
 */
record CronExpression(BitSet times, BitSet dates) {
  private static final Pattern LAST_DAY = Pattern.compile("L(?:-(\\w+))?");
  private static final Pattern NTH_WEEKDAY = Pattern.compile("(\\w+)#(\\w+)");
  private static final int SECONDS_PER_HOUR = 3_600;

  /**
   * One year of each kind: common or leap, beginning on each day of the week. Every other year has
   * the calendar of one of them.
   */
  private static final List<Integer> CYCLE =
      List.of(2001, 2002, 2003, 2009, 2010, 2005, 2006, 2024, 2008, 2020, 2004, 2016, 2000, 2012);

  /**
   * Parses an expression.
   *
   * @throws IllegalArgumentException if it is invalid, or matches no date
   */
  static CronExpression parse(String expression) {
    var fields = new ArrayList<>(fields(expression));
    boolean hasSeconds = fields.size() == 6;
    if (fields.size() == 5) {
      fields.addFirst("0");
    } else if (!hasSeconds) {
      throw new IllegalArgumentException(
          "use five fields, six that begin with the second, or a nickname such as @daily");
    }
    BitSet months = CronField.MONTH.parse(fields.get(4));
    var days = anyOf(fields.get(3), CronExpression::day);
    var weekdays = anyOf(fields.get(5), CronExpression::weekday);
    boolean needsBoth = hasSeconds || isWildcard(fields.get(3)) || isWildcard(fields.get(5));
    BitSet dates =
        dates(
            (needsBoth ? days.and(weekdays) : days.or(weekdays))
                .and(it -> months.get(it.getMonthValue())));
    if (dates.isEmpty()) {
      throw new IllegalArgumentException("no date matches it");
    }
    return new CronExpression(times(fields), dates);
  }

  /** Returns the fields in upper case, without checking them. */
  static List<String> fields(String expression) {
    return List.of(withoutNickname(expression.strip().toUpperCase(Locale.ROOT)).split("\\s+", -1));
  }

  private static String withoutNickname(String text) {
    return switch (text) {
      case "@YEARLY", "@ANNUALLY" -> "0 0 1 1 *";
      case "@MONTHLY" -> "0 0 1 * *";
      case "@WEEKLY" -> "0 0 * * 0";
      case "@DAILY", "@MIDNIGHT" -> "0 0 * * *";
      case "@HOURLY" -> "0 * * * *";
      default -> text;
    };
  }

  private static boolean isWildcard(String field) {
    return field.equals("*") || field.equals("?") || field.equals("*/1");
  }

  private static BitSet times(List<String> fields) {
    BitSet seconds = CronField.SECOND.parse(fields.get(0));
    BitSet minutes = CronField.MINUTE.parse(fields.get(1));
    var times = new BitSet();
    CronField.HOUR.parse(fields.get(2)).stream()
        .flatMap(hour -> minutes.stream().map(minute -> 60 * hour + minute))
        .flatMap(minute -> seconds.stream().map(second -> 60 * minute + second))
        .forEach(times::set);
    return times;
  }

  private static BitSet dates(Predicate<LocalDate> matches) {
    var dates = new BitSet();
    for (int year : CYCLE) {
      LocalDate.of(year, 1, 1)
          .datesUntil(LocalDate.of(year + 1, 1, 1))
          .filter(matches)
          .forEach(it -> dates.set(index(it)));
    }
    return dates;
  }

  private static int index(LocalDate date) {
    int kind = date.withDayOfYear(1).getDayOfWeek().getValue() + (date.isLeapYear() ? 6 : -1);
    return 366 * kind + date.getDayOfYear() - 1;
  }

  private static Predicate<LocalDate> anyOf(
      String field, Function<String, Predicate<LocalDate>> parseItem) {
    var items = List.of(field.split(",", -1)).stream().distinct().map(parseItem).toList();
    return date -> items.stream().anyMatch(it -> it.test(date));
  }

  private static Predicate<LocalDate> day(String item) {
    var last = LAST_DAY.matcher(item);
    if (last.matches()) {
      int before = last.group(1) == null ? 0 : CronField.DAY.number(last.group(1), 0, 30);
      return it -> it.getDayOfMonth() == it.lengthOfMonth() - before;
    } else if (item.equals("LW")) {
      return it -> isNearestWorkday(it, it.lengthOfMonth());
    } else if (item.endsWith("W")) {
      int day = CronField.DAY.value(item.substring(0, item.length() - 1));
      return it -> day <= it.lengthOfMonth() && isNearestWorkday(it, day);
    }
    BitSet days = CronField.DAY.parseItem(item);
    return it -> days.get(it.getDayOfMonth());
  }

  /** Returns whether the date is the day from Monday to Friday that is nearest, in its month. */
  private static boolean isNearestWorkday(LocalDate date, int day) {
    DayOfWeek weekday = date.withDayOfMonth(day).getDayOfWeek();
    int nearest =
        switch (weekday) {
          case SATURDAY -> day == 1 ? day + 2 : day - 1;
          case SUNDAY -> day == date.lengthOfMonth() ? day - 2 : day + 1;
          default -> day;
        };
    return date.getDayOfMonth() == nearest;
  }

  private static Predicate<LocalDate> weekday(String item) {
    var nth = NTH_WEEKDAY.matcher(item);
    if (nth.matches()) {
      int week = CronField.WEEKDAY.number(nth.group(2), 1, 5);
      return single(nth.group(1)).and(it -> Math.ceilDiv(it.getDayOfMonth(), 7) == week);
    } else if (item.equals("L")) {
      return single("SUN");
    } else if (item.endsWith("L")) {
      return single(item.substring(0, item.length() - 1))
          .and(it -> it.getDayOfMonth() + 7 > it.lengthOfMonth());
    }
    BitSet weekdays = CronField.WEEKDAY.parseItem(item);
    return it -> weekdays.get(it.getDayOfWeek().getValue() % 7);
  }

  private static Predicate<LocalDate> single(String weekday) {
    int value = CronField.WEEKDAY.value(weekday) % 7;
    return it -> it.getDayOfWeek().getValue() % 7 == value;
  }

  boolean matchesEveryHour() {
    int first = times.nextSetBit(0) % SECONDS_PER_HOUR;
    return IntStream.range(0, 24).allMatch(hour -> times.get(SECONDS_PER_HOUR * hour + first));
  }

  /** Returns the last match at or before this time. */
  LocalDateTime latest(LocalDateTime time) {
    LocalDate date = time.toLocalDate();
    int second = times.previousSetBit(time.toLocalTime().toSecondOfDay());
    while (second < 0 || !dates.get(index(date))) {
      date = date.minusDays(1);
      second = times.length() - 1;
    }
    return date.atTime(LocalTime.ofSecondOfDay(second));
  }

  /** Returns the first match after this time. */
  LocalDateTime next(LocalDateTime time) {
    LocalDate date = time.toLocalDate();
    int second = times.nextSetBit(time.toLocalTime().toSecondOfDay() + 1);
    while (second < 0 || !dates.get(index(date))) {
      date = date.plusDays(1);
      second = times.nextSetBit(0);
    }
    return date.atTime(LocalTime.ofSecondOfDay(second));
  }
}

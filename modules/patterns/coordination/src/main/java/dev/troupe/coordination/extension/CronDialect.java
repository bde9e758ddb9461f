package dev.troupe.coordination.extension;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The other schedulers whose expressions Troupe accepts, and how each reads them differently. */
enum CronDialect {
  QUARTZ(
      "Quartz numbers the days of the week from Sunday = 1, reads a lone L as Saturday, and ignores a step after a name. Write only names, such as MON-FRI, MON,WED or FRIL"),
  SPRING(
      "Spring begins a step over the days of the week on Monday, and ends the week on Sunday. List the days by name, such as MON,WED,FRI"),
  VIXIE(
      "Vixie cron requires both day fields to match if one begins with *. Add a field for the second to require both, or write a range in place of * to accept either");

  /** A number after / or # is a step or a week, and not a day. */
  private static final Pattern WEEKDAY_NUMBER = Pattern.compile("(?<![/#\\d])0*([1-7])");

  private static final Pattern WEEKDAY_ZERO = Pattern.compile("(?<![/#\\d])0+(?!\\d)");

  /** The difference, and how to avoid it. */
  final String advice;

  CronDialect(String advice) {
    this.advice = advice;
  }

  /** Returns whether this scheduler would run a valid expression at other times than Troupe. */
  boolean disagreesAbout(String expression) {
    List<String> fields = CronExpression.fields(expression);
    List<String> translated = translate(fields);
    try {
      return !translated.equals(fields)
          && !CronExpression.parse(String.join(" ", translated))
              .equals(CronExpression.parse(expression));
    } catch (IllegalArgumentException matchesNoDateOrWrapsAround) {
      return true;
    }
  }

  /** Writes this scheduler's meaning in Troupe's grammar. Fields that it rejects stay unchanged. */
  private List<String> translate(List<String> fields) {
    var result = new ArrayList<>(fields);
    boolean hasSeconds = fields.size() == 6;
    String day = fields.get(fields.size() - 3);
    String weekday = fields.getLast();
    switch (this) {
      case QUARTZ -> {
        if (hasSeconds
            && day.equals("?") != weekday.equals("?")
            && !WEEKDAY_ZERO.matcher(weekday).find()) {
          String shifted =
              WEEKDAY_NUMBER
                  .matcher(weekday)
                  .replaceAll(it -> Integer.toString(Integer.parseInt(it.group(1)) - 1));
          // Troupe's step would continue to 7, which is Sunday again.
          result.set(5, weekday.equals("L") ? "SAT" : shifted.replaceAll("(^|,)(\\d)/", "$1$2-6/"));
          result.replaceAll(it -> it.replaceAll("([A-Z]{3})/\\d+", "$1"));
        }
      }
      case SPRING -> {
        if (hasSeconds) {
          result.set(5, weekday.replace("*/", "1/").replaceAll("(^|,)(?:7|SUN)/\\d+", "$1SUN"));
        }
      }
      case VIXIE -> {
        if (!hasSeconds && (day.startsWith("*") || weekday.startsWith("*"))) {
          result.addFirst("0");
        }
      }
    }
    return result;
  }
}

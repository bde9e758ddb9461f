package dev.troupe.coordination.extension;

import dev.troupe.text.Texts;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/** The fields of a cron expression, and the syntax that they share. */
enum CronField {
  SECOND("second", 0, 59, ""),
  MINUTE("minute", 0, 59, ""),
  HOUR("hour", 0, 23, ""),
  DAY("day of the month", 1, 31, ""),
  MONTH("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
  WEEKDAY("day of the week", 0, 7, "SUN MON TUE WED THU FRI SAT");

  private static final Pattern ITEM =
      Pattern.compile("(?:[*?]|(?=/)|(\\w+)(?:-(\\w+))?)(?:/(\\w+))?");

  private final String label;
  private final int min;
  private final int max;
  private final String names;

  CronField(String label, int min, int max, String names) {
    this.label = label;
    this.min = min;
    this.max = max;
    this.names = names;
  }

  /** Returns the values of a list of items. */
  BitSet parse(String field) {
    var values = new BitSet();
    List.of(field.split(",", -1)).forEach(item -> values.or(parseItem(item)));
    return values;
  }

  /** Returns the values of {@code *}, a value or a range, with an optional step. */
  BitSet parseItem(String item) {
    var parts = ITEM.matcher(item);
    if (!parts.matches()) {
      throw invalid(item, "write *, a value or a range, optionally followed by /STEP");
    }
    int first = parts.group(1) == null ? min : value(parts.group(1));
    boolean isSingle = parts.group(1) != null && item.equals(parts.group(1));
    int last = parts.group(2) != null ? value(parts.group(2)) : isSingle ? first : max;
    // Sunday, by any name, begins the week at the start of a range, and ends it at the end.
    if (this == WEEKDAY && first == 7 && !isSingle) {
      last = parts.group(2) == null ? last : last % 7;
      first = 0;
    } else if (this == WEEKDAY && first > 0 && last == 0) {
      last = 7;
    }
    if (first > last) {
      throw invalid(item, "a range must ascend: write 22-2 as 22-23,0-2");
    }
    int step = parts.group(3) == null ? 1 : number(parts.group(3), 1, max + 1);
    var values = new BitSet();
    for (int value = first; value <= last; value += step) {
      values.set(this == WEEKDAY ? value % 7 : value);
    }
    return values;
  }

  /** Returns the value of a number or a name. */
  int value(String text) {
    int index = List.of(names.split(" ", -1)).indexOf(text);
    return index >= 0 ? min + index : number(text, min, max);
  }

  int number(String text, int lowest, int highest) {
    int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
    if (number < lowest || number > highest) {
      throw invalid(text, "use a number from %d to %d".formatted(lowest, highest));
    }
    return number;
  }

  private IllegalArgumentException invalid(String text, String remedy) {
    return new IllegalArgumentException(
        "'%s' is not valid in the %s: %s".formatted(Texts.cut(text, 40), label, remedy));
  }
}

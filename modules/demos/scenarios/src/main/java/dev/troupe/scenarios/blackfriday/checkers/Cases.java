package dev.troupe.scenarios.blackfriday.checkers;

import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the cases of one expectation, including those that the run's faults left undecided. */
public final class Cases {

  /** Usually {@code run::check}. */
  public interface Judge {
    void check(boolean condition, String violation, Object... values);
  }

  private final Judge judge;
  private final SortedMap<String, Long> skipped = new TreeMap<>();
  private long count;

  public Cases(Judge judge) {
    this.judge = judge;
  }

  void check(boolean condition, String violation, Object... values) {
    count++;
    judge.check(condition, violation, values);
  }

  /**
   * @param cases what they have in common, in the plural
   */
  void skip(long number, String cases) {
    if (number > 0) {
      skipped.merge(cases, number, Long::sum);
    }
  }

  long count() {
    return count;
  }

  /** Returns this text, followed by the skipped cases. */
  String summary(String checked) {
    var text = new StringBuilder(checked);
    skipped.forEach((cases, number) -> text.append("; skipped: " + cases + " (" + number + ")"));
    return text.toString();
  }
}

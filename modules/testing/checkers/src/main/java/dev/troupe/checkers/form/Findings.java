package dev.troupe.checkers.form;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * Collects the violations in one history, and chooses the verdict: broken if there is any,
 * otherwise unknown if the history shows too little, otherwise holds. A check holds only if it has
 * checked at least one case, and its detail names the cases that it skipped.
 *
 * <p>Texts are formatted as by {@link String#format}. A text without values is used literally.
 */
public final class Findings {

  private final String name;
  private final List<String> evidence = new ArrayList<>();
  private final Map<String, Long> skipped = new LinkedHashMap<>();
  private final Sketch sketch = new Sketch();
  private Supplier<Counterexample> drawing = () -> sketch.draw(first());
  private Optional<String> summary = Optional.empty();
  private Optional<String> unknown = Optional.empty();

  public Findings(String name) {
    this.name = name;
  }

  /** Records a violation, and returns the sketch for its calls. Only the first one is drawn. */
  public Sketch add(String format, Object... values) {
    evidence.add(text(format, values));
    return evidence.size() == 1 ? sketch : new Sketch();
  }

  /** Records a violation with a counterexample of its own. Only the first one is drawn. */
  public void addDrawn(String violation, Supplier<Counterexample> counterexample) {
    drawing = evidence.isEmpty() ? counterexample : drawing;
    evidence.add(violation);
  }

  /**
   * Records cases to which the check could not be applied.
   *
   * @param cases what they have in common, in the plural: {@code writes during an election}
   */
  public Findings skip(long count, String cases) {
    if (count > 0) {
      skipped.merge(cases, count, Long::sum);
    }
    return this;
  }

  /** Returns the number of violations. */
  public int count() {
    return evidence.size();
  }

  /** Returns the first violation, or an empty string. */
  public String first() {
    return evidence.isEmpty() ? "" : evidence.getFirst();
  }

  /** Sets the detail of a broken result; by default it is the first violation. */
  public Findings ifBroken(String format, Object... values) {
    summary = Optional.of(text(format, values));
    return this;
  }

  /** Prevents the verdict "holds" if the condition is true. The first such reason is reported. */
  public Findings unknownIf(boolean condition, String format, Object... values) {
    if (condition && unknown.isEmpty()) {
      unknown = Optional.of(text(format, values));
    }
    return this;
  }

  /**
   * Returns the result, which has this detail if the property holds.
   *
   * @param checked the number of cases that could have violated the property, without the skipped
   *     ones. If it is 0, the verdict is unknown
   */
  public CheckResult elseHolds(long checked, String format, Object... values) {
    if (evidence.isEmpty()) {
      String detail = text(format, values);
      unknownIf(checked <= 0, "nothing to check: %s", detail);
      return unknown.isPresent()
          ? CheckResult.unknown(name, withSkipped(unknown.get()))
          : CheckResult.holds(name, withSkipped(detail));
    }
    var broken = CheckResult.broken(name, withSkipped(summary.orElse(first())), evidence);
    var counterexample = drawing.get();
    return counterexample.steps().isEmpty() ? broken : broken.shownBy(counterexample);
  }

  private String withSkipped(String detail) {
    var all = new StringJoiner(", ", detail + "; skipped: ", "").setEmptyValue(detail);
    skipped.forEach((cases, count) -> all.add(text("%s (%d)", cases, count)));
    return all.toString();
  }

  static String text(String format, Object... values) {
    return values.length == 0 ? format : String.format(Locale.ROOT, format, values);
  }
}

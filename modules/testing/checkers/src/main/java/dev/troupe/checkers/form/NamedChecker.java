package dev.troupe.checkers.form;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import java.util.List;
import java.util.Locale;

/**
 * A checker that scripts name by its class in kebab case: {@code NoItemLost} is {@code
 * no-item-lost}. Renaming the class therefore breaks scripts.
 *
 * <p>A checker either returns at the first violation, or collects all of them in {@link #findings}.
 *
 * <p>It passes only through {@link Findings#elseHolds} or {@link #holds}, which take the number of
 * cases that it has checked, so that it cannot pass on an empty run. It reports the cases that a
 * fault excuses with {@code findings.skip}.
 */
public abstract class NamedChecker implements Checker {

  private final String name =
      getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);

  @Override
  public final String name() {
    return name;
  }

  /** See {@link Findings#elseHolds}. */
  protected final CheckResult holds(long checked, String format, Object... values) {
    return findings().elseHolds(checked, format, values);
  }

  /** See {@link CheckResult#broken}. */
  protected final CheckResult broken(String detail, List<String> evidence) {
    return CheckResult.broken(name, detail, evidence);
  }

  /** Returns a broken result for a single violation. */
  protected final CheckResult broken(String violation, Sketch sketch) {
    return broken(violation, List.of(violation)).shownBy(sketch.draw(violation));
  }

  /** See {@link CheckResult#unknown}. */
  protected final CheckResult unknown(String format, Object... values) {
    return CheckResult.unknown(name, Findings.text(format, values));
  }

  /** Returns an empty collection of violations, for one check of one history. */
  protected final Findings findings() {
    return new Findings(name);
  }
}

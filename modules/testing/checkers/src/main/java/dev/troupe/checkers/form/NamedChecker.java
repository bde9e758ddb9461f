package dev.troupe.checkers.form;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import java.util.List;

/** A scenario's checker, which creates its results under the name that scripts use for it. */
public abstract class NamedChecker implements Checker {

  private final String name;

  protected NamedChecker(String name) {
    this.name = name;
  }

  @Override
  public final String name() {
    return name;
  }

  /** See {@link CheckResult#holds}. */
  protected final CheckResult holds(String detail) {
    return CheckResult.holds(name, detail);
  }

  /** See {@link CheckResult#broken}. */
  protected final CheckResult broken(String detail, List<String> evidence) {
    return CheckResult.broken(name, detail, evidence);
  }

  /** Returns a broken result whose counterexample shows the first line of the evidence. */
  protected final CheckResult broken(String detail, List<String> evidence, Sketch sketch) {
    return broken(detail, evidence).shownBy(sketch.draw(evidence.getFirst()));
  }

  /** Returns a broken result for a single violation. */
  protected final CheckResult broken(String violation, Sketch sketch) {
    return broken(violation, List.of(violation), sketch);
  }

  /** See {@link CheckResult#unknown}. */
  protected final CheckResult unknown(String detail) {
    return CheckResult.unknown(name, detail);
  }
}

package dev.troupe.checkers;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of a check.
 *
 * @param name the checker's name
 * @param verdict whether the property holds
 * @param detail one sentence with the numbers behind the verdict
 * @param evidence one line per violation, in history order; empty unless the verdict is broken
 * @param counterexample a violation in a form that can be drawn, if the checker provides one
 */
public record CheckResult(
    String name,
    Verdict verdict,
    String detail,
    List<String> evidence,
    Optional<Counterexample> counterexample) {

  public CheckResult {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(verdict, "verdict");
    Objects.requireNonNull(detail, "detail");
    evidence = List.copyOf(evidence);
    Objects.requireNonNull(counterexample, "counterexample");
  }

  /** Returns a result for a history that exercises the property and does not violate it. */
  public static CheckResult holds(String name, String detail) {
    return new CheckResult(name, Verdict.HOLDS, detail, List.of(), Optional.empty());
  }

  /** Returns a result for a history that violates the property. */
  public static CheckResult broken(String name, String detail, List<String> evidence) {
    return new CheckResult(name, Verdict.BROKEN, detail, evidence, Optional.empty());
  }

  /** Returns a copy of this result with the given counterexample. */
  public CheckResult shownBy(Counterexample calls) {
    return new CheckResult(name, verdict, detail, evidence, Optional.of(calls));
  }

  /** Returns a result for a history that shows too little. The detail says what is missing. */
  public static CheckResult unknown(String name, String detail) {
    return new CheckResult(name, Verdict.UNKNOWN, detail, List.of(), Optional.empty());
  }
}

package dev.troupe.scenarios.resilience.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Checks that a minimum share of the selected calls succeeds.
 *
 * @param minPercent the minimum, in percent
 * @param alone whether to check the calls that need only the first service, or the others
 * @param some selects among those calls
 */
public record Served(String name, int minPercent, boolean alone, UnaryOperator<List<UserCall>> some)
    implements Checker {

  /** Checks the calls that need only the first service. */
  public static Served others() {
    return new Served("others-are-served", 90, true, UnaryOperator.identity());
  }

  /** Checks all calls that need downstream services. */
  public static Served most() {
    return new Served("most-are-served", 85, false, UnaryOperator.identity());
  }

  /** Checks the last calls, after all faults have healed. */
  public static Served inTheEnd() {
    return new Served("served-in-the-end", 90, false, UserCall::last);
  }

  @Override
  public CheckResult check(History history) {
    List<UserCall> calls = some.apply(UserCall.in(history, alone));
    return atLeast(
        name, minPercent, UserCall.answered(calls), calls.size(), "%d of %d calls were answered");
  }

  /**
   * @param minPercent the minimum share, in percent
   * @param what a format for the two numbers, such as {@code %d of %d calls}
   */
  static CheckResult atLeast(String name, int minPercent, long part, long whole, String what) {
    if (whole == 0) {
      return CheckResult.unknown(name, "nothing to check: no calls were made");
    }
    String detail =
        what.formatted(part, whole) + "; at least %d %% are required".formatted(minPercent);
    return 100 * part >= minPercent * whole
        ? new Findings(name).elseHolds(whole, detail)
        : CheckResult.broken(name, detail, List.of(detail));
  }
}

package dev.troupe.scenarios.resilience.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Checks that a minimum share of the selected calls succeeds.
 *
 * @param minPercent the minimum, in percent
 * @param calls selects the calls to check, and reports those that it skips
 */
public record Served(
    String name, int minPercent, BiFunction<History, Findings, List<UserCall>> calls)
    implements Checker {

  /** Checks the calls that need only the first service. */
  public static Served others() {
    return new Served("others-are-served", 90, (history, findings) -> UserCall.in(history, true));
  }

  /** Checks the calls that need a backend, and began while at least one was reachable. */
  public static Served most() {
    return new Served("most-are-served", 85, Served::withReachableBackend);
  }

  /** Checks the last calls, after all faults have healed. */
  public static Served inTheEnd() {
    return new Served(
        "served-in-the-end", 90, (history, findings) -> UserCall.last(UserCall.in(history, false)));
  }

  private static List<UserCall> withReachableBackend(History history, Findings findings) {
    var faults = FaultTimeline.of(history);
    var nodes = history.calls("node").stream().map(it -> Fields.argument(it).text("node")).toList();
    List<UserCall> all = UserCall.in(history, false);
    List<UserCall> possible =
        all.stream()
            .filter(call -> nodes.stream().anyMatch(it -> call.couldReach(it, faults)))
            .toList();
    findings.skip(all.size() - possible.size(), "calls while no backend was reachable");
    return possible;
  }

  @Override
  public CheckResult check(History history) {
    var findings = new Findings(name);
    List<UserCall> checked = calls.apply(history, findings);
    return atLeast(
        findings,
        minPercent,
        UserCall.answered(checked),
        checked.size(),
        "%d of %d calls were answered");
  }

  /**
   * @param minPercent the minimum share, in percent
   * @param what a format for the two numbers, such as {@code %d of %d calls}
   */
  static CheckResult atLeast(
      Findings findings, int minPercent, long part, long whole, String what) {
    String detail =
        what.formatted(part, whole) + "; at least %d %% are required".formatted(minPercent);
    if (100 * part < minPercent * whole) {
      findings.add(detail);
    }
    return findings.elseHolds(whole, detail);
  }
}

package dev.troupe.scenarios.resilience.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.Comparator;
import java.util.List;

/**
 * Checks goodput: at least 70 % of the calls that the first service processes are answered in time.
 */
public final class WorkIsOfUse extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    List<UserCall> calls = UserCall.last(UserCall.in(history, false));
    if (calls.isEmpty()) {
      return unknown("no calls were made");
    }
    calls = calls.stream().sorted(Comparator.comparingLong(UserCall::begun)).toList();
    UserCall first = calls.getFirst();
    return Served.atLeast(
        findings(),
        70,
        UserCall.answered(calls),
        UserCall.atEach(history, "worked", first.begun(), calls.getLast().begun())
            .getOrDefault(first.node(), 0L),
        "%d of the last %d calls that the first service processed were answered in time");
  }
}

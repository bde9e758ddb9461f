package dev.troupe.scenarios.resilience.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/** Checks that no service receives more than 1.2 requests per user call. */
public final class RetriesStayFew extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    int calls = UserCall.in(history, false).size();
    long arrived =
        UserCall.atEach(history, "arrived", 0, Long.MAX_VALUE).values().stream()
            .mapToLong(Long::longValue)
            .max()
            .orElse(0);
    if (calls == 0 || arrived == 0) {
      return unknown("no calls were made, or none arrived");
    }
    String detail =
        "%d calls caused %d requests to the busiest service; %d are allowed"
            .formatted(calls, arrived, 12L * calls / 10);
    return 10 * arrived <= 12L * calls ? holds(calls, detail) : broken(detail, List.of(detail));
  }
}

package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Checks that no node sends more than 50 kbit/s of gossip in any ten-second report.
 *
 * <p>Unknown without a report.
 */
public final class WithinBudget extends NamedChecker {
  private static final double MOST = 50;

  public WithinBudget() {
    super("within-budget");
  }

  @Override
  public CheckResult check(History history) {
    List<String> evidence = new ArrayList<>();
    double most = 0;
    long accounts = 0;
    for (var call : history.calls("traffic")) {
      var account = MembershipHistory.fields(call);
      double rate = 8.0 * account.number("bytes") / Math.max(1, account.number("millis"));
      most = Math.max(most, rate);
      accounts++;
      if (rate > MOST) {
        evidence.add(
            "%s: %s sent %s in the last %d ms"
                .formatted(
                    Times.seconds(account.number("at")),
                    account.text("node"),
                    kilobits(rate),
                    account.number("millis")));
      }
    }
    if (accounts == 0) {
      return unknown("nothing to check: no node reported ten seconds of traffic");
    }
    String counted = "%d traffic reports, the highest %s".formatted(accounts, kilobits(most));
    return evidence.isEmpty() ? holds(counted) : broken(counted, evidence);
  }

  private static String kilobits(double rate) {
    return String.format(Locale.ROOT, "%.1f kbit/s", rate);
  }
}

package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.Locale;

/**
 * Checks that no node sends more than 50 kbit/s of gossip in any ten-second report.
 *
 * <p>Unknown without a report.
 */
public final class WithinBudget extends NamedChecker {
  private static final double MAX_KILOBITS = 50;

  @Override
  public CheckResult check(History history) {
    var findings = findings();
    double max = 0;
    long accounts = 0;
    for (var call : history.calls("traffic")) {
      var account = Fields.argument(call);
      double rate = 8.0 * account.number("bytes") / Math.max(1, account.number("millis"));
      max = Math.max(max, rate);
      accounts++;
      if (rate > MAX_KILOBITS) {
        findings.add(
            "%s: %s sent %s in the last %d ms",
            Times.seconds(account.number("at")),
            account.text("node"),
            kilobits(rate),
            account.number("millis"));
      }
    }
    String counted = "%d traffic reports, the highest %s".formatted(accounts, kilobits(max));
    return findings
        .unknownIf(accounts == 0, "nothing to check: no node reported ten seconds of traffic")
        .ifBroken(counted)
        .elseHolds(accounts, counted);
  }

  private static String kilobits(double rate) {
    return String.format(Locale.ROOT, "%.1f kbit/s", rate);
  }
}

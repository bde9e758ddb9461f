package dev.troupe.scenarios.election.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.TreeMap;

/** Checks that no customer gets a second letter. Unknown if no letter was sent. */
public final class EachMailedOnce extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var first = new TreeMap<Long, Call>();
    var findings = findings();
    for (Call mailed : history.calls("mailed")) {
      long customer = Fields.argument(mailed).number("customer");
      Call before = first.putIfAbsent(customer, mailed);
      if (before != null) {
        findings
            .add(
                "customer %d was mailed by %s, and again by %s",
                customer,
                Fields.argument(before).text("node"),
                Fields.argument(mailed).text("node"))
            .context(before)
            .culprit(mailed);
      }
    }
    return findings
        .ifBroken("%d duplicate letters to %d customers", findings.count(), first.size())
        .unknownIf(first.isEmpty(), "no letters were sent")
        .elseHolds(first.size(), "%d customers, one letter each", first.size());
  }
}

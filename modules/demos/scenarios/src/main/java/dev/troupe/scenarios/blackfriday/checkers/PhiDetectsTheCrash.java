package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/** Checks that every other node suspects a crashed node, or marks it as failed, within 15 s. */
public final class PhiDetectsTheCrash extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var findings = findings();
    int checked = 0;
    for (Crash crash : Crash.all(history)) {
      if (crash.isIsolated()) {
        for (String observer : crash.observers()) {
          checked++;
          if (crash
              .whenDue(crash.levels(observer))
              .filter(it -> !it.text("to").equals("HEALTHY"))
              .isEmpty()) {
            findings.add("%s did not suspect %s within 15 s of its crash", observer, crash.node());
          }
        }
      }
    }
    return findings
        .unknownIf(checked == 0, "none")
        .elseHolds("%d observers suspected the crashed node", checked);
  }
}

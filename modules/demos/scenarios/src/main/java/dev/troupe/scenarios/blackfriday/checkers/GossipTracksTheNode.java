package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/**
 * Checks that every member lists a crashed node as down within 15 s, and as up after its restart.
 */
public final class GossipTracksTheNode extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var findings = findings();
    int checked = 0;
    for (Crash crash : Crash.isolated(history, findings)) {
      if (!crash.isHealed()) {
        findings.skip(1, "crashes after which a node stayed down");
        continue;
      }
      for (String member : crash.observers()) {
        checked++;
        if (crash.whenDue(crash.statuses(member)).filter(it -> !isUp(it)).isEmpty()) {
          findings.add("%s still listed %s as up 15 s after its crash", member, crash.node());
        } else if (crash.afterwards(crash.statuses(member)).noneMatch(GossipTracksTheNode::isUp)) {
          findings.add("%s never listed %s as up after its restart", member, crash.node());
        }
      }
    }
    return findings.elseHolds(checked, "%d members listed it as down, and later as up", checked);
  }

  private static boolean isUp(Fields change) {
    return change.text("status").equals("up");
  }
}

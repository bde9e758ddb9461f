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
    for (Observation it : Observation.all(history)) {
      if (it.verdict(it.statuses()).filter(GossipTracksTheNode::isGone).isEmpty()) {
        if (it.allHadTime()) { // Gossip needs the other members as accusers.
          findings.add("%s still listed %s as up 15 s after its crash", it.observer(), it.node());
        } else {
          findings.skip(1, Observation.INTERRUPTED);
        }
      } else if (it.afterRestart(it.statuses(), GossipTracksTheNode::isUp)) {
        checked++;
      } else if (it.crash().isHealed()) {
        findings.add("%s never listed %s as up after its restart", it.observer(), it.node());
      } else {
        findings.skip(1, "recoveries while a fault lasted");
      }
    }
    return findings.elseHolds(checked, "%d members listed it as down, and later as up", checked);
  }

  private static boolean isGone(Fields change) {
    return change.text("status").equals("down") || change.text("status").equals("left");
  }

  private static boolean isUp(Fields change) {
    return change.text("status").equals("up");
  }
}

package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that a node that has seen a member removed never sees it again in the same or an older
 * incarnation, unless the node itself restarts.
 *
 * <p>Unknown if no member was ever removed.
 */
public final class NobodyComesBack extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var seen = MembershipHistory.of(history);
    Map<String, Map<String, Change>> gone = new TreeMap<>();
    var findings = findings();
    long removals = 0;
    for (Change change : seen.changes()) {
      MemberView memberView = change.memberView();
      var here = gone.computeIfAbsent(change.node(), any -> new TreeMap<>());
      Change before = here.get(memberView.member());
      boolean thisIncarnation =
          before != null && !seen.reach().restarted(change.node(), before.at(), change.at());
      boolean older =
          thisIncarnation && memberView.incarnation() <= before.memberView().incarnation();
      if (memberView.isGone()) {
        removals++;
        if (!older) {
          here.put(memberView.member(), change);
        }
      } else if (older) {
        findings.add("%s, which had been removed; %s", change, before);
      }
    }
    return findings
        .unknownIf(removals == 0, "nothing to check: no member was removed")
        .ifBroken(
            "%d removals; %d times stale gossip resurrected a member", removals, findings.count())
        .elseHolds(removals, "%d removals, all permanent", removals);
  }
}

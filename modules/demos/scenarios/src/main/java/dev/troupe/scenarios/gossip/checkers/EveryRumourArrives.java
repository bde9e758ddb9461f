package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.gossip.checkers.MembershipHistory.Rumour;
import dev.troupe.scenarios.gossip.checkers.MembershipHistory.View;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;

/**
 * Checks that each metadata update reaches every node once all have been connected, directly or
 * indirectly, for ten gossip periods (5 s), and at the latest by the end. A newer update of the
 * same member counts too. A member that restarts does not repeat its earlier updates.
 *
 * <p>Unknown if there was no update, or a running node did not respond at the end.
 */
public final class EveryRumourArrives extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var seen = MembershipHistory.of(history);
    List<Rumour> said = seen.rumours().stream().filter(Rumour::said).toList();
    if (said.isEmpty()) {
      return unknown("nothing to check: no member published an update");
    }
    var last = seen.finalViews();
    if (last.isEmpty()) {
      return unknown("a running node was not queried at the end, or did not respond");
    }
    var memberViews =
        Values.grouped(seen.changes(), it -> List.of(it.node(), it.memberView().member()));
    var findings = findings();
    int checked = 0;
    for (Rumour rumour : said) {
      boolean hasDeadline = inTime(seen, rumour, memberViews, findings);
      boolean isFinal = inTheEnd(seen, rumour, last.get(), findings);
      checked += hasDeadline || isFinal ? 1 : 0;
      if (!hasDeadline) {
        findings.skip(
            1, isFinal ? "deadlines after the end of the run" : "updates whose member went down");
      }
    }
    findings.unknownIf(checked == 0, "nothing to check: no update had to arrive");
    String counted = "%d updates, %d nodes".formatted(checked, seen.nodes().size());
    return findings
        .ifBroken("%s: %d times an update had not arrived", counted, findings.count())
        .elseHolds(checked, counted + ": each reached all nodes in time");
  }

  /** Returns whether the update had a deadline to check. */
  private static boolean inTime(
      MembershipHistory seen,
      Rumour rumour,
      Map<List<String>, List<Change>> memberViews,
      Findings findings) {
    OptionalLong due = seen.reach().connected(rumour.at(), Times.ARRIVES + seen.faults().slack());
    if (due.isEmpty()
        || due.getAsLong() > seen.faults().end()
        || seen.reach().restarted(rumour.member(), rumour.at(), due.getAsLong())) {
      return false;
    }
    for (String node : seen.nodes()) {
      long born = seen.reach().bornBefore(node, due.getAsLong());
      long known = 0;
      for (Change change : memberViews.getOrDefault(List.of(node, rumour.member()), List.of())) {
        if (change.at() >= born && change.at() <= due.getAsLong()) {
          known = change.memberView().rumour();
        }
      }
      if (known < rumour.number()) {
        findings.add(
            "update %s, published by %s at %s, had not reached %s at %s; it had update %d",
            rumour.number(),
            rumour.member(),
            Times.seconds(rumour.at()),
            node,
            Times.seconds(due.getAsLong()),
            known);
      }
    }
    return true;
  }

  /** Returns whether the update had to be in the last views. */
  private static boolean inTheEnd(
      MembershipHistory seen, Rumour rumour, SortedMap<String, View> last, Findings findings) {
    if (!seen.faults().isUpInTheEnd(rumour.member())
        || seen.reach().restarted(rumour.member(), rumour.at(), Long.MAX_VALUE)) {
      return false;
    }
    last.forEach(
        (node, view) -> {
          MemberView memberView = view.members().get(rumour.member());
          if (memberView == null || memberView.rumour() < rumour.number()) {
            findings.add(
                "update %s, published by %s at %s, had not reached %s at the end; it had %s",
                rumour.number(),
                rumour.member(),
                Times.seconds(rumour.at()),
                node,
                memberView == null ? "no such member" : memberView);
          }
        });
    return true;
  }
}

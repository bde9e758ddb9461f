package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.gossip.checkers.MembershipHistory.View;

/**
 * Checks that at the end all running nodes see each other as up, with the same metadata and the
 * same leader.
 *
 * <p>Unknown if a running node was not queried, or did not respond, after the last fault.
 */
public final class ViewsAgree extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var seen = MembershipHistory.of(history);
    var views = seen.finalViews();
    if (views.isEmpty()) {
      return unknown("a running node was not queried at the end, or did not respond");
    }
    String first = views.get().firstKey();
    View model = views.get().get(first);
    var findings = findings();
    for (String node : views.get().keySet()) {
      View view = views.get().get(node);
      for (String up : seen.upInTheEnd()) {
        MemberView memberView = view.members().get(up);
        if (memberView == null || !memberView.status().equals("up")) {
          findings.add(
              "%s sees %s, which runs, %s",
              node, up, memberView == null ? "nowhere" : memberView.status());
        }
      }
      if (view.leader().isEmpty() || !view.leader().equals(model.leader())) {
        findings.add(
            "%s sees '%s' as leader, %s sees '%s'", node, view.leader(), first, model.leader());
      }
      if (!view.members().equals(model.members())) {
        findings.add(
            "%s sees %s, %s sees %s",
            node, view.members().values(), first, model.members().values());
      }
    }
    String counted =
        "%d nodes are running, %s is the leader".formatted(views.get().size(), model.leader());
    return findings
        .ifBroken("%d nodes are running, and their views differ", views.get().size())
        .elseHolds(views.get().size(), counted + ", and all views agree");
  }
}

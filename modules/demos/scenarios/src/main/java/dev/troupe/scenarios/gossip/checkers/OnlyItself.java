package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that gossip about a member is authentic: the update is one that the member published, the
 * release is its initial one, and it is shown as leaving only after it was asked to. Also, the same
 * incarnation and version always have the same content. Failure verdicts come from other members,
 * and are checked by {@link NobodyFailedNeedlessly}.
 *
 * <p>Unknown if no change was seen.
 */
public final class OnlyItself extends NamedChecker {
  private record Version(String member, long incarnation, long version) {}

  @Override
  public CheckResult check(History history) {
    var seen = MembershipHistory.of(history);
    List<Change> own = seen.changes().stream().filter(it -> !it.memberView().isDown()).toList();
    if (own.isEmpty()) {
      return unknown("nothing to check: no change was seen");
    }
    Map<Version, Change> versions = new LinkedHashMap<>();
    var findings = findings();
    for (Change change : own) {
      MemberView memberView = change.memberView();
      String release = seen.releases().getOrDefault(memberView.member(), memberView.release());
      if (memberView.isLeave()
          && !seen.faults()
              .wasAskedToLeave(memberView.member(), change.at() + seen.faults().slack())) {
        findings.add(change + ", which was not told to leave");
      } else if (!memberView.release().equals(release)) {
        findings.add("%s, whose release is %s", change, release);
      } else if (!seen.wasTold(memberView.member(), memberView.rumour())) {
        findings.add("%s, which never published update %d", change, memberView.rumour());
      } else {
        var version =
            new Version(memberView.member(), memberView.incarnation(), memberView.version());
        Change first = versions.putIfAbsent(version, change);
        if (first != null && !first.memberView().equals(memberView)) {
          findings.add("%s, but %s", change, first);
        }
      }
    }
    return findings
        .ifBroken("%d of %d changes were forged", findings.count(), own.size())
        .elseHolds(own.size(), "%d changes, each made by the member itself", own.size());
  }
}

package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes a changed limit from the settings to the log once all voters have the same value. The
 * leader polls them only while its own settings have such a change, and counts only the replies
 * since its last poll.
 */
final class LimitAdoption {

  private final Server server;
  private final Replication replication;
  private final MembershipChange change;
  private final Map<NodeId, Map<String, Long>> replies = new TreeMap<>();
  private long pollAt = Long.MIN_VALUE;

  LimitAdoption(Server server, Replication replication, MembershipChange change) {
    this.server = server;
    this.replication = replication;
    this.change = change;
  }

  void replied(NodeId voter, SortedMap<String, Long> limits) {
    replies.put(voter, limits);
  }

  /** The leader must have committed in its term. */
  void advance(long now) {
    Members members = server.members();
    if (now < pollAt && replies.isEmpty()
        || members.featureLevel() < FeatureLevel.LEVEL_3
        || change.isInProgress()) {
      return;
    }
    boolean polls = now >= pollAt;
    Rules rules = members.rules().orElseThrow();
    var changed = rules.changedIn(server.settings);
    var agreed = new TreeMap<>(changed);
    for (NodeId voter : members.voters()) {
      if (!changed.isEmpty() && !voter.equals(server.self)) {
        agreed.entrySet().retainAll(replies.getOrDefault(voter, new TreeMap<>()).entrySet());
        if (polls && replication.of(voter).supportedLevel() >= FeatureLevel.LEVEL_3) {
          server.send(voter, new Letter.AskLimits());
        }
      }
    }
    if (polls) {
      pollAt = now + server.settings.timing().shortest().toNanos();
      replies.clear();
    }
    if (!agreed.isEmpty()) {
      change.append(members.ruledBy(rules.adopting(agreed)));
      server.report("limits-adopted", "limits", agreed.toString());
    }
  }

  /** Returns a warning for each limit in this member's settings that the group does not use. */
  static List<String> ignored(Server server) {
    Rules own = Rules.of(server.settings);
    Rules rules = server.members().rules().orElse(own);
    var differing = own.allLimits();
    differing.entrySet().removeAll(rules.allLimits().entrySet());
    var warnings = new ArrayList<String>();
    for (var it : differing.entrySet()) {
      String used = Objects.toString(rules.allLimits().get(it.getKey()), "its default");
      warnings.add(
          "This node's settings have %s = %d, but group %s uses %s. %s"
              .formatted(it.getKey(), it.getValue(), server.group, used, remedy(rules, it)));
    }
    return warnings;
  }

  private static String remedy(Rules rules, Map.Entry<String, Long> setting) {
    if (rules.featureLevel() < FeatureLevel.LEVEL_3) {
      return "Upgrade all voters to feature level 3, and then change the setting on all of them";
    }
    return rules.overriddenSettings().entrySet().contains(setting)
        ? "That limit was set by an operator or before an upgrade, and stays until the setting changes on all voters"
        : "The setting takes effect once all voters run with it";
  }
}

package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter.AskFounder;
import dev.troupe.consensus.replicatedlog.Letter.Founder;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * Bootstraps a group. A member with a blank log cannot tell a new group from an existing one that
 * it is partitioned from, or whose data it lost. It therefore neither votes for another blank
 * member nor stands for election until every initial voter has responded. If all of them are blank
 * and name the same voters and rules, it records their journal identities. If one has a log, that
 * group exists already, and this member waits for its leader.
 */
@API(status = API.Status.INTERNAL)
public final class Bootstrap {

  private final Server server;

  /** The initial voters and rules, from this member's settings. */
  private final Members founders;

  /** The journal identities of the initial voters that are known to be blank. */
  private final SortedMap<NodeId, Long> blank = new TreeMap<>();

  private final SortedMap<NodeId, String> obstacles = new TreeMap<>();

  /** The highest feature level that all founders that have answered support. */
  private int commonLevel;

  Bootstrap(Server server) {
    this.commonLevel = server.settings.maxFeatureLevel();
    this.server = server;
    this.founders = server.settings.founders().ruledBy(Rules.of(server.settings));
    blank.put(server.self, server.identity());
  }

  /** Whether this member is an initial voter that does not yet know that the group is new. */
  boolean isPending() {
    return server.isBlank() && !server.isVoter() && founders.isVoter(server.self);
  }

  /** Queries each initial voter that is not known to be blank. */
  void ask() {
    for (NodeId founder : founders.voters()) {
      if (!blank.containsKey(founder)) {
        server.sendWhenStored(founder, new AskFounder(founders));
      }
    }
    found(); // a single voter has nobody to query
  }

  /**
   * Responds to another blank member. If that member had another journal before, the responses and
   * votes of that journal are void.
   *
   * @return whether it had another journal before
   */
  boolean asked(NodeId from, long identity, int level, AskFounder question) {
    boolean replaced = blank.containsKey(from) && blank.get(from) != identity;
    if (replaced) {
      blank.remove(from);
      if (server.isBlank()) {
        server.found(server.settings.founders());
      }
    }
    Members known =
        server.isBlank() ? initialMembersAsSeenBy(level, question.founders()) : server.members();
    server.sendWhenStored(from, new Founder(identity, server.isBlank(), known));
    return replaced;
  }

  /**
   * Returns the initial configuration for comparison with another member's. If that member runs an
   * older build, the limits that it does not name are left out, because it cannot know them.
   */
  private Members initialMembersAsSeenBy(int level, Members theirs) {
    if (level >= FeatureLevel.NEWEST || theirs.rules().isEmpty()) {
      return founders;
    }
    Rules own = Rules.of(server.settings);
    var limits = new TreeMap<>(own.limits());
    limits.keySet().retainAll(theirs.rules().get().limits().keySet());
    return founders.ruledBy(new Rules(own.quorum(), own.sessions(), own.answersEach(), limits));
  }

  void answered(NodeId from, long identity, int level, Founder answer) {
    if (!isPending() || answer.asker() != server.identity() || !founders.isVoter(from)) {
      return; // meant for an earlier journal of this node, or no longer needed
    }
    if (!answer.blank()) {
      server.journal.checkVote(answer.known());
      obstacles.put(
          from,
          "has a log, of %s: this node waits to be added to that group".formatted(answer.known()));
    } else if (!answer.known().equals(initialMembersAsSeenBy(level, answer.known()))) {
      obstacles.put(
          from,
          "would bootstrap another group, of %s: give all initial voters the same settings"
              .formatted(answer.known()));
    } else {
      obstacles.remove(from);
      blank.put(from, identity);
      commonLevel = Math.min(commonLevel, level);
      found();
    }
  }

  private void found() {
    if (isPending() && blank.keySet().containsAll(founders.voters())) {
      server.found(
          server.settings.founders().identifiedBy(blank)); // the first leader adds the rules
      server.report("founders-known", "members", founders.toString());
    }
  }

  /** The feature level of a group's first rules: the initial one unless all founders answered. */
  int firstLevel() {
    boolean isNew = server.isBlank() && blank.keySet().containsAll(server.members().all());
    return isNew ? commonLevel : FeatureLevel.INITIAL;
  }

  /** Returns a warning for each setting that is ignored because the log has another value. */
  public List<String> ignoredSettings() {
    var ignored = new ArrayList<String>();
    Members members = server.members();
    var settings = server.settings;
    String group = server.group;
    if (!server.isBlank() && !members.voters().equals(settings.founders().voters())) {
      ignored.add(
          "The log of group %s records %s, so troupe.replicated-log.voters = %s is ignored. To change the voters, use 'troupe journal resize' with the cluster journal, PUT /groups/%s/members/NODE on a Troupe node, or else ReplicatedLog.ChangeMembers"
              .formatted(group, members, settings.founders().voters(), group));
    }
    Rules own = Rules.of(settings);
    if (members.rules().isPresent() && !members.rules().get().quorum().equals(own.quorum())) {
      ignored.add(
          "The log of group %s records the quorum rule %s, so the one in this node's settings is ignored. Change it with PUT /groups/%s/rules on a Troupe node, or else with ReplicatedLog.ChangeRules"
              .formatted(
                  group,
                  members.rules().get().quorum().map(Object::toString).orElse("of the application"),
                  group));
    }
    ignored.addAll(LimitAdoption.ignored(server));
    return ignored;
  }

  // Forcing a new cluster

  /**
   * Returns the configuration without the voters that are permanently lost.
   *
   * @throws IllegalArgumentException with the reason, if the group still has a quorum or this
   *     member cannot force a new cluster
   */
  Members survivors(List<NodeId> gone, Optional<NodeId> leader) {
    Members members = server.members();
    if (leader.isPresent()) {
      throw new IllegalArgumentException(leader.get() + " leads: change the members instead");
    }
    if (server.isBlank() || !members.isVoter(server.self)) {
      throw new IllegalArgumentException(
          server.self + " has no vote or no log: send this to another surviving member");
    }
    var left = new TreeSet<>(members.voters());
    left.addAll(members.outgoing());
    for (NodeId node : gone) {
      if (node.equals(server.self) || !left.remove(node)) {
        throw new IllegalArgumentException(
            "%s is not another voter of this group, which has %s".formatted(node, members));
      }
    }
    var voting = new TreeSet<>(left);
    var identities = new TreeMap<>(members.identities());
    if (!server.isVoter()) { // its log is incomplete, but may be the best that is left
      voting.remove(server.self);
      identities.put(server.self, server.identity());
    }
    if (server.electing().isMetBy(voting)) {
      throw new IllegalArgumentException(
          voting + " are still a quorum: start them instead of forcing a new cluster");
    }
    var learners = new ArrayList<>(members.learners());
    learners.removeAll(gone);
    return new Members(
        List.copyOf(left), List.of(), learners, identities, members.rules(), Optional.empty());
  }

  /** The initial voters that this member is waiting for, with the reasons. */
  List<Missing> missing() {
    var missing = new ArrayList<Missing>();
    if (isPending()) {
      for (NodeId founder : founders.voters()) {
        if (!blank.containsKey(founder)) {
          String why = obstacles.getOrDefault(founder, "has not answered since this node started");
          missing.add(new Missing(founder, why));
        }
      }
    }
    return missing;
  }
}

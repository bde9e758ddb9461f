package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.quorum.Joint;
import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.Quorum;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.core.node.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.apiguardian.api.API;

/**
 * A Raft configuration: the members of a group and its rules, as recorded in the log (thesis §4.3).
 *
 * @param voters the members whose votes and acknowledgements count; sorted, and not empty
 * @param outgoing during a membership change, the previous voters, which must also agree; otherwise
 *     empty
 * @param learners the members that receive the log but do not count (thesis §4.2.1)
 * @param identities the identities of the voters' journals. A voter that returns with another
 *     journal has no vote until the leader re-admits it. A voter that is not listed has identity 0,
 *     that of a journal which predates identities
 * @param rules empty until the group's first leader has written them
 * @param outgoingRule the quorum rule of the outgoing voters; empty if it is the same as the new
 *     one
 */
public record Members(
    List<NodeId> voters,
    List<NodeId> outgoing,
    List<NodeId> learners,
    SortedMap<NodeId, Long> identities,
    Optional<Rules> rules,
    Optional<NamedRule> outgoingRule) {

  /**
   * @throws IllegalArgumentException if there is no voter, or a node is listed twice or in two
   *     roles
   */
  public Members {
    if (voters.isEmpty()) {
      throw new IllegalArgumentException("a group needs at least one voter");
    }
    voters = sorted("voters", voters);
    outgoing = sorted("outgoing voters", outgoing);
    learners = sorted("learners", learners);
    for (NodeId learner : learners) {
      if (voters.contains(learner) || outgoing.contains(learner)) {
        throw new IllegalArgumentException(
            learner + " cannot be a voter and a learner: name it once");
      }
    }
    identities = ofVoters(identities, voters, outgoing);
    rules = rules == null ? Optional.empty() : rules;
    outgoingRule = outgoingRule == null ? Optional.empty() : outgoingRule;
  }

  /** Creates a configuration without journal identities or rules. */
  public Members(List<NodeId> voters, List<NodeId> outgoing, List<NodeId> learners) {
    this(
        voters,
        outgoing,
        learners,
        Collections.emptySortedMap(),
        Optional.empty(),
        Optional.empty());
  }

  private static SortedMap<NodeId, Long> ofVoters(
      SortedMap<NodeId, Long> identities, List<NodeId> voters, List<NodeId> outgoing) {
    var listed = new TreeMap<NodeId, Long>();
    if (identities != null) { // absent in older stored data, as are the rules
      listed.putAll(identities);
    }
    listed.keySet().removeIf(node -> !voters.contains(node) && !outgoing.contains(node));
    listed.values().removeIf(identity -> identity == 0);
    return Collections.unmodifiableSortedMap(listed);
  }

  private static List<NodeId> sorted(String what, Collection<NodeId> nodes) {
    var distinct = new TreeSet<>(nodes);
    if (distinct.size() != nodes.size()) {
      throw new IllegalArgumentException("a node is named twice among the " + what + " " + nodes);
    }
    return List.copyOf(distinct);
  }

  public static Members of(Collection<NodeId> voters) {
    return of(voters, List.of());
  }

  public static Members of(Collection<NodeId> voters, Collection<NodeId> learners) {
    return new Members(List.copyOf(voters), List.of(), List.copyOf(learners));
  }

  /** Returns the group's {@link FeatureLevel} in this configuration. */
  public int featureLevel() {
    return rules.isPresent() ? rules.get().featureLevel() : FeatureLevel.INITIAL;
  }

  /** Returns whether this is a joint configuration, in which old and new voters must both agree. */
  public boolean isJoint() {
    return !outgoing.isEmpty();
  }

  /** Returns whether the node is an old or a new voter. */
  public boolean isVoter(NodeId node) {
    return voters.contains(node) || outgoing.contains(node);
  }

  /** Whether the node is a voter and has the journal that this configuration records. */
  @API(status = API.Status.INTERNAL)
  public boolean isVoter(NodeId node, long identity) {
    return isVoter(node) && identities.getOrDefault(node, 0L) == identity;
  }

  public boolean contains(NodeId node) {
    return isVoter(node) || learners.contains(node);
  }

  /** Returns all voters and learners, sorted. */
  public SortedSet<NodeId> all() {
    var all = new TreeSet<>(voters);
    all.addAll(outgoing);
    all.addAll(learners);
    return all;
  }

  /**
   * Returns the quorum that commits an entry. In a joint configuration it needs a quorum of the old
   * voters and one of the new voters, so any two decisions share a voter (Raft §6, thesis §4.3).
   *
   * @param own the rule to use if this configuration has none
   * @throws IllegalArgumentException if the rule does not allow these voters
   */
  public Quorum committing(QuorumRule own) {
    return agreeing(own, QuorumRule::of);
  }

  /**
   * Returns the quorum that elects a leader, which is joint in the same way as {@link #committing}.
   *
   * @param own the rule to use if this configuration has none
   * @throws IllegalArgumentException if the rule does not allow these voters
   */
  public Quorum electing(QuorumRule own) {
    return agreeing(own, QuorumRule::electing);
  }

  private Quorum agreeing(QuorumRule own, BiFunction<QuorumRule, SortedSet<NodeId>, Quorum> phase) {
    QuorumRule rule = rules.map(written -> written.quorumOr(own)).orElse(own);
    Quorum now = phase.apply(rule, new TreeSet<>(voters));
    if (!isJoint()) {
      return now;
    }
    QuorumRule before = outgoingRule.isPresent() ? outgoingRule.get() : rule;
    return new Joint(phase.apply(before, new TreeSet<>(outgoing)), now);
  }

  /** Returns this configuration with other journal identities. */
  @API(status = API.Status.INTERNAL)
  public Members identifiedBy(SortedMap<NodeId, Long> journals) {
    return new Members(voters, outgoing, learners, journals, rules, outgoingRule);
  }

  /** Returns this configuration at another level; unchanged if it has no rules yet. */
  @API(status = API.Status.INTERNAL)
  public Members atFeatureLevel(int level) {
    return rules.map(written -> ruledBy(written.atFeatureLevel(level))).orElse(this);
  }

  /** Returns this configuration as clients see it: without the overridden settings. */
  @API(status = API.Status.INTERNAL)
  public Members published() {
    return atFeatureLevel(featureLevel());
  }

  @API(status = API.Status.INTERNAL)
  public Members raisedTo(int level, ReplicatedLogSettings settings) {
    return rules.map(written -> ruledBy(written.raisedTo(level, settings))).orElse(this);
  }

  @API(status = API.Status.INTERNAL)
  public Members ruledBy(Rules other) {
    return new Members(voters, outgoing, learners, identities, Optional.of(other), outgoingRule);
  }

  /**
   * Returns the next configuration on the way to the target. That is the target itself if the
   * voters and the quorum rule stay the same, and otherwise a joint configuration.
   */
  @API(status = API.Status.INTERNAL)
  public Members towards(Members target) {
    var quorum = rules.flatMap(Rules::quorum);
    if (target.voters.equals(voters) && target.rules.flatMap(Rules::quorum).equals(quorum)) {
      return target;
    }
    var all = new TreeMap<>(identities);
    all.putAll(target.identities);
    return new Members(target.voters, voters, target.learners, all, target.rules, quorum);
  }

  /** Returns the configuration that completes this joint one. */
  @API(status = API.Status.INTERNAL)
  public Members settled() {
    return new Members(voters, List.of(), learners, identities, rules, Optional.empty());
  }

  @Override
  public String toString() {
    return "voters "
        + voters
        + (isJoint() ? ", outgoing " + outgoing : "")
        + (learners.isEmpty() ? "" : ", learners " + learners);
  }
}

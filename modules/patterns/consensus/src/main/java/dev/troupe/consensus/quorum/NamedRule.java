package dev.troupe.consensus.quorum;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.core.node.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A quorum rule that settings can name. It is a plain value, so a group can record it in its log,
 * which makes it the same for all members.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = NamedRule.ByMajority.class, name = "majority"),
  @JsonSubTypes.Type(value = NamedRule.ByWeight.class, name = "weighted"),
  @JsonSubTypes.Type(value = NamedRule.ByZone.class, name = "zones"),
  @JsonSubTypes.Type(value = NamedRule.ByCount.class, name = "flexible")
})
public sealed interface NamedRule extends QuorumRule {

  /** See {@link QuorumRule#MAJORITY}. */
  record ByMajority() implements NamedRule {
    @Override
    public Quorum of(SortedSet<NodeId> voters) {
      return new Majority(voters);
    }
  }

  /** See {@link QuorumRule#weighted}. */
  record ByWeight(SortedMap<NodeId, Integer> weights) implements NamedRule {
    public ByWeight {
      weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    }

    @Override
    public Quorum of(SortedSet<NodeId> voters) {
      var own = new TreeMap<NodeId, Integer>();
      for (NodeId voter : voters) {
        if (weights.getOrDefault(voter, 0) == 0) {
          throw new IllegalArgumentException(
              "%s has no vote by %s: give it a weight, or do not let it vote"
                  .formatted(voter, weights));
        }
        own.put(voter, weights.get(voter));
      }
      return Weighted.majority(own);
    }
  }

  /** See {@link QuorumRule#zoned}. */
  record ByZone(SortedMap<NodeId, String> zones) implements NamedRule {
    public ByZone {
      zones = Collections.unmodifiableSortedMap(new TreeMap<>(zones));
    }

    @Override
    public Quorum of(SortedSet<NodeId> voters) {
      var own = new TreeMap<NodeId, String>();
      for (NodeId voter : voters) {
        String zone = zones.get(voter);
        if (zone == null) {
          throw new IllegalArgumentException(
              "%s is in no zone of %s: give it a zone, or do not make it a voter"
                  .formatted(voter, zones));
        }
        own.put(voter, zone);
      }
      return Zoned.majority(own);
    }
  }

  /** See {@link QuorumRule#flexible}. */
  record ByCount(int commits) implements NamedRule {
    public ByCount {
      if (commits < 1) {
        throw new IllegalArgumentException(
            commits + " is not a valid commit quorum size: use 1 or more");
      }
    }

    @Override
    public Quorum of(SortedSet<NodeId> voters) {
      return rules(voters).second();
    }

    @Override
    public Quorum electing(SortedSet<NodeId> voters) {
      return rules(voters).first();
    }

    /** An election quorum must intersect every commit quorum and every other election quorum. */
    private Flexible rules(SortedSet<NodeId> voters) {
      int commit = Math.min(commits, voters.size());
      int elect = Math.max(voters.size() - commit + 1, voters.size() / 2 + 1);
      return new Flexible(Weighted.count(voters, elect), Weighted.count(voters, commit)).forTerms();
    }
  }
}

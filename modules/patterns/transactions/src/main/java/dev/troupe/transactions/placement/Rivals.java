package dev.troupe.transactions.placement;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.pekko.cluster.Member;

/**
 * The members that may run a name although this node has a candidate. Members that join later are
 * not among them, because they find that candidate.
 */
final class Rivals {

  private final Set<Member> older = new LinkedHashSet<>();
  private final Set<Member> younger = new LinkedHashSet<>();
  private final Set<Member> withoutCandidate = new LinkedHashSet<>();
  private boolean areKnown;
  private long round;

  /** Takes the members at the time when this one is first seen up, which gives it its age. */
  void initialize(Member self, Collection<Member> others) {
    if (!areKnown) {
      areKnown = true;
      others.forEach(it -> (it.isOlderThan(self) ? older : younger).add(it));
    }
  }

  boolean isOlder(Member member) {
    return older.contains(member);
  }

  boolean hasOlder() {
    return !older.isEmpty();
  }

  long round() {
    return round;
  }

  /** Discards the replies of the older members, which can register the name at any time. */
  void nextRound() {
    round++;
    withoutCandidate.clear();
  }

  void hasNoCandidate(Member member, long askedInRound) {
    if (askedInRound == round) {
      withoutCandidate.add(member);
    }
  }

  /** A younger member that claims the name later will find this node's candidate. */
  void hasNoClaim(Member member) {
    younger.remove(member);
  }

  void remove(Member member) {
    older.remove(member);
    younger.remove(member);
  }

  boolean areRuledOut() {
    return areKnown && younger.isEmpty() && withoutCandidate.containsAll(older);
  }
}

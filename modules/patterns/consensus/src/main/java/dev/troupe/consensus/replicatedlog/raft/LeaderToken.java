package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.StateMachine;
import org.apiguardian.api.API;

/**
 * The fencing token of a term's leader. It equals the term until a {@link TokenFloor} lifts it, and
 * rises with each term.
 *
 * @param base of all tokens of the group. The term of a restored group is a lower bound for it
 */
@API(status = API.Status.INTERNAL)
public record LeaderToken(long term, long value, TokenBase base) {

  public static final LeaderToken NONE = new LeaderToken(0, 0, TokenBase.at(0));

  /**
   * The state machine of a group whose leader uses its token. Such a group lifts it from its first
   * term, because the group may have existed in a history that the disks have forgotten.
   */
  public interface Receiver extends StateMachine {

    /** Called on the leader after each commit, once its token is final. */
    void leadsWith(LeaderToken token);
  }

  /** Returns the token after an entry of this term. */
  LeaderToken in(long next) {
    if (next == term) {
      return this;
    }
    boolean isRestore = term < Seed.FIRST_TERM && next >= Seed.FIRST_TERM;
    return new LeaderToken(
        next, Math.max(value + 1, next), isRestore ? TokenBase.at(base.token()) : base);
  }

  /** Returns where a lift takes the tokens of this leader's group. */
  long floorAt(long clock) {
    return base.atLeast(term).floorAt(clock);
  }

  LeaderToken liftedAt(long clock) {
    return new LeaderToken(
        term, Math.max(value, floorAt(clock)), base.atLeast(term).liftedAt(clock));
  }

  /** Returns the token after a forced new cluster has skipped to this one. */
  LeaderToken skippedTo(long first) {
    return new LeaderToken(term, first, TokenBase.at(first));
  }

  /** The leader that applies a seed has lifted the tokens, so the base keeps its time. */
  LeaderToken seeded(long first) {
    return first > term ? new LeaderToken(term, Math.max(value, first), base.atLeast(first)) : this;
  }

  /** Whether the term alone does not determine it, so that a snapshot must store it. */
  boolean isLifted() {
    return value > term || base.since() != 0;
  }
}

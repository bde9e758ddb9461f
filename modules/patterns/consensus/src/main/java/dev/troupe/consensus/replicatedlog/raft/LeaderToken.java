package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.StateMachine;
import org.apiguardian.api.API;

/**
 * The fencing token of a term's leader. It equals the term until a {@link TokenFloor} lifts it, and
 * rises with each term.
 *
 * @param base see {@link TokenFloor#lifted}. The term of a restored group counts as one too
 */
@API(status = API.Status.INTERNAL)
public record LeaderToken(long term, long value, long base) {

  public static final LeaderToken NONE = new LeaderToken(0, 0, 0);

  /**
   * The state machine of a group whose leader uses its token. Such a group lifts it from its first
   * term, because the group may have existed in a history that the disks have forgotten.
   */
  public interface Receiver extends StateMachine {

    /** Called on the leader, after each commit. */
    void leadsWith(LeaderToken token);
  }

  /** Returns the token after an entry of this term. */
  LeaderToken in(long next) {
    return next == term ? this : new LeaderToken(next, Math.max(value + 1, next), base);
  }

  /** Returns where a lift takes the tokens of this leader's group. */
  long floorAt(long clock) {
    return TokenFloor.lifted(Math.max(base, term), clock);
  }

  LeaderToken atLeast(long floor) {
    return new LeaderToken(term, Math.max(value, floor), base);
  }

  /** Returns the token of a group that replaces another, and continues from this one. */
  LeaderToken rebased(long first) {
    return new LeaderToken(term, Math.max(value, first), Math.max(base, first));
  }

  boolean isLifted() {
    return value > term;
  }
}

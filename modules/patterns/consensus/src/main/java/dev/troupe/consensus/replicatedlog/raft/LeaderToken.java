package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.StateMachine;
import java.util.function.LongUnaryOperator;
import org.apiguardian.api.API;

/**
 * The fencing token of a term's leader. It equals the term until a {@link TokenFloor} lifts it, and
 * rises with each term.
 */
@API(status = API.Status.INTERNAL)
public record LeaderToken(long term, long value) {

  public static final LeaderToken NONE = new LeaderToken(0, 0);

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
    return next == term ? this : new LeaderToken(next, Math.max(value + 1, next));
  }

  LeaderToken atLeast(long floor) {
    return new LeaderToken(term, Math.max(value, floor));
  }

  /** After a forced new cluster. A token that is the term needs no skip, since the term had one. */
  LeaderToken skipped(LongUnaryOperator skip) {
    return isLifted() ? new LeaderToken(term, skip.applyAsLong(value)) : this;
  }

  boolean isLifted() {
    return value > term;
  }
}

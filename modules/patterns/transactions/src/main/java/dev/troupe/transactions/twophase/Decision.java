package dev.troupe.transactions.twophase;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The protocol of the group that records decisions. The first decision on a transaction is final.
 * The names of these records and their fields are a stored format.
 *
 * <p>An <em>attempt</em> is one run of the protocol by one coordinator. A client's retry of a
 * transaction is a new attempt, and at most one attempt commits.
 */
@API(status = API.Status.INTERNAL)
public final class Decision {

  private Decision() {}

  /** A request to the group. Unrelated to {@link TwoPhase.Order}. */
  public sealed interface Order extends Ask<Reply> {}

  /** A reply of the group. */
  public sealed interface Reply {}

  /** Looks up the decision on a transaction. */
  public record Find(String transaction) implements Order {}

  /**
   * The group has no decision on the transaction.
   *
   * @param count the number of the newest decision
   * @param forgotten the number of the newest expired decision
   */
  public record Undecided(long count, long forgotten) implements Reply {}

  /**
   * Commits the transaction, unless it is already decided.
   *
   * @param attempt the attempt that all participants have prepared
   * @param count a value of {@link Undecided#count} from before the first prepare. If a newer
   *     decision has expired, it may have been on this transaction, which is then aborted
   */
  public record Commit(String transaction, String attempt, List<String> participants, long count)
      implements Order, Change<Reply> {}

  /** Aborts the transaction, unless it is already decided. */
  public record Resolve(String transaction, String why) implements Order, Change<Reply> {}

  /**
   * The decision on a transaction.
   *
   * @param attempt the one attempt that committed; empty if the transaction aborted
   * @param why the reason of an abort
   */
  public record Decided(String transaction, String attempt, String why) implements Reply {

    static Decided commit(String transaction, String attempt) {
      return new Decided(transaction, attempt, "");
    }

    static Decided abort(String transaction, String reason) {
      return new Decided(transaction, "", reason);
    }

    boolean aborted() {
      return attempt.isEmpty();
    }

    boolean commits(String candidate) {
      return attempt.equals(candidate);
    }
  }

  /**
   * A commit that a participant has applied.
   *
   * @param attempt empty if it is unknown, because an older release stored only the name
   */
  public record Applied(String transaction, String attempt) {}

  /** The participant has durably applied these commits, and will not ask about them again. */
  public record AcknowledgeAttempts(String participant, List<Applied> commits)
      implements Order, Change<Reply> {

    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_1;
    }
  }

  /** The reply to {@link AcknowledgeAttempts}. */
  public record AttemptsNoted(List<Applied> commits) implements Reply {}

  /**
   * The acknowledgement below feature level 1. It names no attempt, so a late duplicate also counts
   * for a newer transaction with the same name.
   */
  public record Acknowledge(String participant, List<String> transactions)
      implements Order, Change<Reply> {}

  /** The reply to {@link Acknowledge}. */
  public record Noted(List<String> transactions) implements Reply {}
}

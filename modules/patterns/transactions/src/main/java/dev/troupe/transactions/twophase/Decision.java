package dev.troupe.transactions.twophase;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The protocol of the group that records decisions. The first decision on a transaction is final.
 * The names of these records are a stored format, and so are their field names, given by {@code
 * JsonProperty} where they differ.
 *
 * <p>An <em>attempt</em> is one run of the protocol by one coordinator. A client's retry of a
 * transaction is a new attempt, and at most one attempt commits.
 */
@API(status = API.Status.INTERNAL)
public final class Decision {

  private Decision() {}

  /** A request to the group. */
  public sealed interface Request extends Ask<Reply> {}

  /** A reply of the group. */
  public sealed interface Reply {}

  /** Looks up the decision on a transaction. */
  public record Find(String transaction) implements Request {}

  /**
   * The group has no decision on the transaction.
   *
   * @param newest the number of the newest decision
   * @param newestExpired the number of the newest expired decision
   */
  public record Undecided(
      @JsonProperty("count") long newest, @JsonProperty("forgotten") long newestExpired)
      implements Reply {}

  /**
   * Commits the transaction, unless it is already decided.
   *
   * @param attempt the attempt that all participants have prepared
   * @param undecidedAt a value of {@link Undecided#newest} from before the first prepare. If a
   *     newer decision has expired, it may have been on this transaction, which is then aborted
   */
  public record Commit(
      String transaction,
      String attempt,
      List<String> participants,
      @JsonProperty("count") long undecidedAt)
      implements Request, Change<Reply> {}

  /**
   * Returns a request that aborts the transaction, unless it is already decided. Either way the
   * reply is the decision, so an in-doubt participant sends this to learn it.
   */
  static Resolve abort(String transaction, String reason) {
    return new Resolve(transaction, reason);
  }

  /** The stored form of {@link #abort}. */
  public record Resolve(String transaction, @JsonProperty("why") String reason)
      implements Request, Change<Reply> {}

  /**
   * The decision on a transaction: either {@link #commit} or {@link #abort}.
   *
   * @param attempt the one attempt that committed; stored as empty for an abort
   * @param reason the reason of an abort
   */
  public record Decided(String transaction, String attempt, @JsonProperty("why") String reason)
      implements Reply {

    static Decided commit(String transaction, String attempt) {
      return new Decided(transaction, attempt, "");
    }

    static Decided abort(String transaction, String reason) {
      return new Decided(transaction, "", reason);
    }

    /** Returns whether no attempt of the transaction commits. */
    public boolean aborted() {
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
      implements Request, Change<Reply> {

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
      implements Request, Change<Reply> {}

  /** The reply to {@link Acknowledge}. */
  public record Noted(List<String> transactions) implements Reply {}
}

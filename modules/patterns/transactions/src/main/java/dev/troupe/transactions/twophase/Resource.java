package dev.troupe.transactions.twophase;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A participant that keeps its own data, such as a database with prepared transactions or an
 * event-sourced actor. Enlist it with {@link TwoPhase#start(
 * org.apache.pekko.actor.typed.javadsl.ActorContext, dev.troupe.core.node.NodeContext, Resource)}.
 *
 * <p>Troupe persists a branch and locks its keys before it calls {@link #prepare}. From then on it
 * calls either {@link #commit} or {@link #rollback} until one call succeeds, across crashes too. So
 * the resource needs no recovery scan, but both methods must be idempotent.
 *
 * <p>The methods may block. Each call has its own thread, which is interrupted after {@code
 * troupe.two-phase.timeout}. Calls for one branch do not overlap, unless one has exceeded {@code
 * troupe.calls.abandon-after} or the node has crashed.
 */
public interface Resource {

  /** The result of {@link #prepare}. */
  sealed interface Vote {}

  /** The branch is durably prepared: it can be committed or rolled back whatever happens. */
  record Commit() implements Vote {}

  /** The transaction must abort. */
  record Abort(String reason) implements Vote {}

  /**
   * Prepares this node's branch of a transaction. A failure or a timeout is a vote to abort.
   *
   * @param branch an id that is unique on this node, and passed to the other two methods
   * @param keys the order's keys; no other transaction gets them until this branch has finished
   * @param what the order's {@link TwoPhase.Order#what}
   */
  CompletionStage<Vote> prepare(String branch, List<String> keys, String what);

  /** Commits a branch that voted to commit. Must succeed if it is already committed. */
  CompletionStage<?> commit(String branch);

  /**
   * Rolls a branch back. Must succeed if the branch is unknown or already rolled back. If an
   * earlier {@link #prepare} could still take effect, this method must prevent that.
   */
  CompletionStage<?> rollback(String branch);
}

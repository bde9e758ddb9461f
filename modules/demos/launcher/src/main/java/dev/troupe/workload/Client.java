package dev.troupe.workload;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * A client during one turn. Its calls go to one node, which is chosen at random. If that node is
 * down, the client tries the next one, as a load balancer would. Not thread-safe: continue its
 * stages with {@code thenCompose} and the like, not with their {@code Async} variants.
 */
@API(status = API.Status.EXPERIMENTAL)
public final class Client {
  private final int turn;
  private final RandomGenerator random;
  private final Session session;

  Client(int turn, RandomGenerator random, Session session) {
    this.turn = turn;
    this.random = random;
    this.session = session;
  }

  /** Returns the number of this turn, from 1. It is unique in the run, so it can serve as an id. */
  public int turn() {
    return turn;
  }

  /** Returns a generator that depends only on the seed and the turn. */
  public RandomGenerator random() {
    return random;
  }

  /** Returns one of the choices at random. */
  public <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * Calls an operation, and records the call.
   *
   * @return its result. The stage fails unless the call has succeeded, which ends a chain of calls
   *     but does not fail the run
   */
  public <I, O> CompletionStage<O> call(Operation<I, O> operation, I argument) {
    return session.call(operation, argument);
  }

  /** Calls an operation without an argument. */
  public <O> CompletionStage<O> call(Operation<Void, O> query) {
    return session.call(query, null);
  }

  /**
   * Calls an operation until it succeeds, as a client does that must get an answer. After any other
   * outcome it waits for half a second, and tries the next node. Each attempt is a recorded call.
   * The audit begins only when all such calls have succeeded.
   */
  public <I, O> CompletionStage<O> callUntilSucceeded(Operation<I, O> operation, I argument) {
    return session.callUntilSucceeded(operation, argument);
  }
}

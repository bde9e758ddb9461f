package dev.troupe.spring;

import dev.troupe.starter.testnode.TestNode;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/**
 * Skips time and awaits results in a Spring test. Only test contexts have this bean. Use it from
 * one thread.
 *
 * <p>A wait fails with an {@link AssertionError} after 20 s. Progress extends that of {@link #skip}
 * and {@link #awaitStatus} to 200 s at most. Both are multiplied by {@code
 * pekko.actor.testkit.typed.timefactor}.
 */
@API(status = API.Status.STABLE)
public final class TroupeTestNode {
  private final TestNode node;
  private final TroupeLifecycle lifecycle;

  TroupeTestNode(TestNode node, TroupeLifecycle lifecycle) {
    this.node = node;
    this.lifecycle = lifecycle;
  }

  /** Returns the time that sagas, jobs and schedules see: the real one, plus all skips. */
  public Instant now() {
    return node.now();
  }

  /**
   * Moves {@link #now} forward, and runs the sagas, jobs and schedules that fall due, in order. It
   * returns when all steps and jobs have ended. Leases, the timeouts of calls and Spring's own
   * scheduler follow real time.
   *
   * @throws IllegalArgumentException if the time is negative
   */
  public void skip(Duration time) {
    node.skip(lifecycle.system(), time);
  }

  /**
   * Returns the result of a stage.
   *
   * @throws RuntimeException the stage's own, if it fails with one
   */
  public <T> T await(CompletionStage<T> stage) {
    return node.await(lifecycle.system(), stage);
  }

  /** Waits until a saga has this status. It fails at once if the saga finishes with another. */
  public Saga.Standing awaitStatus(Sagas<?> sagas, String key, SagaStatus status) {
    return node.awaitStatus(lifecycle.system(), sagas, key, status);
  }
}

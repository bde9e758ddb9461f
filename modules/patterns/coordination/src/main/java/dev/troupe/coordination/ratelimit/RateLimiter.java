package dev.troupe.coordination.ratelimit;

import dev.troupe.consensus.extension.Stages;
import dev.troupe.coordination.Coordination;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/**
 * A cluster-wide rate limit that is checked locally: {@link #tryAcquire} sends no request. Every
 * second, each node claims the share of the limit that it needs, and the shares never add up to
 * more than the limit. A node can save up one second of its share, or one permit if that is more.
 *
 * <p>A node that has had no calls for ten seconds returns its share but keeps one permit, so an
 * occasional call is admitted. A node that is partitioned from the group has no share once its
 * lease expires. Thread-safe.
 */
public final class RateLimiter {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Coordination coordination;
  private final Buckets buckets;
  private final String name;
  private final long perSecond;

  private RateLimiter(Coordination coordination, String name, long perSecond) {
    this.coordination = coordination;
    this.buckets = Buckets.of(coordination);
    this.name = name;
    this.perSecond = perSecond;
  }

  /**
   * Returns this node's limiter of the given name. A new limiter admits nothing until its first
   * share has arrived; {@link #acquire} waits for that.
   *
   * @param perSecond the limit for the whole cluster, from 1 to 1,000,000 and the same on all
   *     nodes. It replaces the value of earlier calls
   * @throws IllegalStateException if 10,000 other limiters are in use on this node
   */
  public static RateLimiter start(Coordination coordination, String name, long perSecond) {
    var limiter = new RateLimiter(coordination, name, perSecond);
    limiter.buckets.configure(name, perSecond);
    return limiter;
  }

  /** Takes a permit if one is available now, and returns whether it did. */
  public boolean tryAcquire() {
    return measured(buckets.tryAcquire(name, perSecond, true));
  }

  /**
   * Takes a permit like {@link #tryAcquire}. If the limiter is new or was idle, waits up to two
   * seconds for this node's share instead of rejecting the call.
   */
  public CompletionStage<Boolean> acquire() {
    return Stages.cancellable(this::acquire);
  }

  private CompletionStage<Boolean> acquire(Future<?> call) {
    return StoppedNode.guard(
        coordination.system(),
        () ->
            buckets.tryAcquire(name, perSecond, true)
                ? CompletableFuture.completedFuture(measured(true))
                : retryWhileWarmingUp(call).thenApply(this::measured));
  }

  /** The limiter's name is no tag, because an application may have one limiter per client. */
  private boolean measured(boolean permitted) {
    String outcome = permitted ? "permitted" : "rejected";
    coordination.node().trace().measure("rate-limit-call", "outcome", outcome);
    return permitted;
  }

  /**
   * Makes the call if {@link #acquire} gets a permit, or fails with {@link UnavailableException}.
   * If the call itself fails with that exception, the stage fails with {@code
   * OutcomeUnknownException}. Cancelling the stage withdraws a call that waits for its permit.
   */
  @API(status = API.Status.STABLE)
  public <T> CompletionStage<T> call(Supplier<? extends CompletionStage<T>> call) {
    Supplier<CompletionStage<T>> tracked = StageTracker.keepingAttempt(call::get);
    return Stages.cancellable(
        result -> {
          var permit = acquire(result).toCompletableFuture();
          // A permit that was awaited arrives on a dispatcher, which the call must not block.
          Supplier<CompletionStage<T>> work =
              permit.isDone()
                  ? tracked
                  : () ->
                      Runner.<T>callAlone(
                              coordination.system(), "rate-limit", "call", name, tracked::get)
                          .result();
          return permit.thenCompose(admitted -> admitted ? Stages.<T>work(work) : rejected());
        });
  }

  private <T> CompletionStage<T> rejected() {
    throw new UnavailableException(
        "rate limit '%s' of %d per second: this node has no permit now"
            .formatted(Texts.cut(name, 100), perSecond));
  }

  private CompletionStage<Boolean> retryWhileWarmingUp(Future<?> call) {
    if (call.isDone() || !buckets.isWarmingUp(name)) {
      return CompletableFuture.completedFuture(false);
    }
    return Patterns.after(
        POLL_INTERVAL,
        coordination.system(),
        () ->
            !call.isDone() && buckets.tryAcquire(name, perSecond, false)
                ? CompletableFuture.completedFuture(true)
                : retryWhileWarmingUp(call));
  }
}

package dev.troupe.coordination.lease;

import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.runner.Runner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * A lease as its holder sees it. Thread-safe. Check it immediately before you act. The process can
 * still be paused between the check and the action, which only a fencing token covers.
 */
public final class HeldLease {

  private final ActorSystem<?> system;
  private final long number;
  private final MonotonicClock clock;
  private final CompletableFuture<Done> lost = new CompletableFuture<>();
  private volatile long until;

  HeldLease(ActorSystem<?> system, long number, MonotonicClock clock, long until) {
    this.system = system;
    this.number = number;
    this.clock = clock;
    this.until = until;
  }

  /** Returns the lease's id. */
  public long number() {
    return number;
  }

  /** Returns whether the lease is certain not to have expired in the group. */
  public boolean isValid() {
    return clock.nanos() < until;
  }

  void extend(long later) {
    until = Math.max(until, later);
  }

  void end() {
    until = Long.MIN_VALUE;
    lost.complete(Done.done());
  }

  /** Completes when the lease has expired or was given up. */
  @API(status = API.Status.INTERNAL)
  public CompletionStage<Done> lost() {
    return Runner.notification(system, "lease", Long.toString(number), lost);
  }

  @Override
  public String toString() {
    return "lease " + number;
  }
}

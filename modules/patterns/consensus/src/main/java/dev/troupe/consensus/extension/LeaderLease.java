package dev.troupe.consensus.extension;

import dev.troupe.core.extension.Ownership;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.runner.Runner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** This node's leadership in one term. Thread-safe. */
@API(status = API.Status.STABLE)
public final class LeaderLease implements Ownership {

  private final ActorSystem<?> system;
  private final long token;
  private final MonotonicClock clock;
  volatile long validUntil;
  final CompletableFuture<Done> lost = new CompletableFuture<>();

  LeaderLease(ActorSystem<?> system, long token, MonotonicClock clock, long validUntil) {
    this.system = system;
    this.token = token;
    this.clock = clock;
    this.validUntil = validUntil;
  }

  /** Returns the fencing token, which rises with each term. Send it with every write. */
  @Override
  public long token() {
    return token;
  }

  /** Returns whether no other node can be the leader now. A pause can still follow the check. */
  @Override
  public boolean isValid() {
    return clock.nanos() < validUntil;
  }

  /** Completes when the lease expires, this node stops leading, or the actor stops. */
  @Override
  public CompletionStage<Done> lost() {
    return Runner.notification(system, "leader", Long.toString(token), lost);
  }
}

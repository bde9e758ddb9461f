package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/** The requests that one shard has passed to {@link StepCalls}, and that still matter to it. */
final class ShardCalls {
  private enum Phase {
    CALLED,
    /** Only this attempt can reveal what the one before a crash or a move has done. */
    RESENT,
    BACKING_OFF,
    AWAITING_RESEND
  }

  private final StepCalls calls;
  private final ActorRef<SagaShard.Message> shard;
  private final Map<RequestKey, Map<RequestKey, Phase>> bySaga = new LinkedHashMap<>();

  ShardCalls(StepCalls calls, ActorRef<SagaShard.Message> shard) {
    this.calls = calls;
    this.shard = shard;
  }

  void start(PendingRequest asked, Step step, boolean isResent) {
    RequestKey key = asked.request().key();
    requestsOf(asked).put(key, isResent ? Phase.RESENT : Phase.CALLED);
    calls.start(
        new StepCalls.Invocation(
            asked.saga(),
            step,
            !asked.isAction(),
            asked.request(),
            asked.step().attempts(),
            isResent),
        outcome -> shard.tell(new SagaShard.Called(key, outcome)));
  }

  private Map<RequestKey, Phase> requestsOf(PendingRequest asked) {
    return bySaga.computeIfAbsent(asked.id(), any -> new LinkedHashMap<>());
  }

  /** Notes the end of an attempt, and returns whether the attempt was resent. */
  boolean ended(PendingRequest asked, boolean hasFailed) {
    Phase next = hasFailed ? Phase.BACKING_OFF : Phase.AWAITING_RESEND;
    return requestsOf(asked).put(asked.request().key(), next) != Phase.CALLED;
  }

  /**
   * Follows a saga's persisted events. It withdraws the calls that no longer matter. If the saga is
   * to be compensated, it ends the waits for a permit or for a retry.
   */
  void update(SagaState state, RequestKey saga) {
    var requests = bySaga.get(saga);
    if (requests == null) {
      return;
    }
    new LinkedHashMap<>(requests)
        .forEach(
            (key, phase) -> {
              var asked = state.table().asked(key).filter(it -> it.saga().isActive());
              if (asked.isEmpty()) {
                requests.remove(key);
                calls.withdraw(key);
              } else if (phase == Phase.CALLED && state.isCompensatedAnyway(asked.get())) {
                calls.withdraw(key);
              } else if (phase == Phase.BACKING_OFF && state.isCompensatedAnyway(asked.get())) {
                shard.tell(new SagaShard.RetryDue(key));
              }
            });
    if (requests.isEmpty()) {
      bySaga.remove(saga);
    }
  }

  /** Leaves only the open calls, which the shard's successor adopts. */
  void withdrawAll() {
    bySaga.values().forEach(requests -> requests.keySet().forEach(calls::withdraw));
  }
}

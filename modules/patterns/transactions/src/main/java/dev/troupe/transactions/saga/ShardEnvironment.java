package dev.troupe.transactions.saga;

import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.idempotent.RequestKey;
import java.util.Optional;

/**
 * What a {@link SagaMachine} may ask about its node and its cluster. No method has an effect. The
 * defaults are those of the low-level {@link SagaOrchestrator}.
 */
interface ShardEnvironment {
  ShardEnvironment LOW_LEVEL = new ShardEnvironment() {};

  default Receiver receiverOf(Request request) {
    return Receiver.EXTERNAL_PARTICIPANT;
  }

  /** Returns why a message has had no reply, if that is known not to be a failure of its step. */
  default Optional<Setback> obstacleTo(Request request) {
    return Optional.empty();
  }

  /**
   * Returns whether this is a restored copy, whose operator may repeat the signals that it has
   * lost.
   */
  default boolean isPausedCopy() {
    return false;
  }

  default boolean isShuttingDown() {
    return false;
  }

  /** Returns a name of this node's process that is new at every start. */
  default String incarnation() {
    return "";
  }

  /** Returns whether the commands for the second saga find the shard that has the first. */
  default boolean shareShard(RequestKey saga, RequestKey other) {
    return true;
  }

  /** The exhaustive check needs a smaller number. */
  default int defaultAttempts() {
    return RetryPolicy.DEFAULT.maxAttempts();
  }

  /** Returns how many crashes during one attempt park a saga. */
  default int maxCrashes() {
    return 5;
  }

  /** Returns whether the shard can no longer move to a node of version 0.5. */
  default boolean hasLevel5() {
    return false;
  }
}

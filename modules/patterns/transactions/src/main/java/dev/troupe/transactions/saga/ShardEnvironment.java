package dev.troupe.transactions.saga;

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

  /** Returns whether the shard can no longer move to a node of version 0.5. */
  default boolean hasLevel5() {
    return false;
  }
}

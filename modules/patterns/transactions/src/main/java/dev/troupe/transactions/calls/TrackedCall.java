package dev.troupe.transactions.calls;

import dev.troupe.core.runner.Call;
import dev.troupe.transactions.calls.CallProtocol.Message;
import dev.troupe.transactions.calls.CallProtocol.Start;
import dev.troupe.transactions.saga.CallOutcome;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The states of a request in a {@link CallTracker}, in their order, and how long each lasts. Times
 * are monotonic nanoseconds.
 */
sealed interface TrackedCall {
  default boolean delaysShutdown(long now) {
    return true;
  }

  default boolean hasExpired(long now) {
    return false;
  }

  /** Another node may have the call. The time is that of the start, or when it was last open. */
  record Searching(Start start, long at) implements TrackedCall {
    /** How long a member that may have the call can fail to reply, unless it is downed earlier. */
    private static final Duration SILENCE_TIMEOUT = Duration.ofMinutes(1);

    boolean hasTimedOut(long now) {
      return now - at >= SILENCE_TIMEOUT.toNanos();
    }
  }

  /** The call is open here, or waits for a permit. */
  record Calling(Start start, Call<CallOutcome> call) implements TrackedCall {}

  /**
   * The outcome is known, and perhaps not stored.
   *
   * @param holder the tracker from which it was adopted
   * @param unsent present while this node has a success that it may have to send to the saga
   */
  record Settled(
      CallOutcome outcome, Optional<ActorRef<Message>> holder, Optional<Start> unsent, long at)
      implements TrackedCall {
    /** How long a shard has to collect it. Then a success is sent to its saga. */
    private static final Duration COLLECT_TIMEOUT = Duration.ofSeconds(10);

    /** The same in a shutdown, which has little time. */
    private static final Duration DRAIN_COLLECT_TIMEOUT = Duration.ofSeconds(2);

    /** How long it is kept for a shard that is recovering, here or elsewhere. */
    private static final Duration TTL = Duration.ofHours(1);

    boolean isUncollected(long now, boolean isDraining) {
      return now - at >= (isDraining ? DRAIN_COLLECT_TIMEOUT : COLLECT_TIMEOUT).toNanos();
    }

    @Override
    public boolean delaysShutdown(long now) {
      return unsent.isPresent() || !isUncollected(now, false);
    }

    @Override
    public boolean hasExpired(long now) {
      return now - at >= TTL.toNanos();
    }
  }

  /** The outcome is stored, and kept only for duplicates of the request that are in flight. */
  record Retained(CallOutcome outcome, long at) implements TrackedCall {
    private static final Duration TTL = Duration.ofSeconds(30);

    @Override
    public boolean delaysShutdown(long now) {
      return false;
    }

    @Override
    public boolean hasExpired(long now) {
      return now - at >= TTL.toNanos();
    }
  }
}

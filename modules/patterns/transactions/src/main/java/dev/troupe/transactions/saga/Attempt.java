package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.Optional;

/**
 * A row of {@link Attempts}: how far the current attempt of one request is. Its number is in the
 * saga's stored state.
 *
 * @param isResent whether this attempt may have reached its receiver before the latest send
 * @param timeLeft of a message's timeout, after the timer that is running
 */
record Attempt(RequestKey request, Phase phase, boolean isResent, Duration timeLeft) {
  enum Phase {
    /** It is sent as soon as its saga and its shard may send. */
    READY,
    /** A call on this node is open, or waits for a permit. */
    CALLED,
    /** A message awaits its reply. */
    SENT,
    /** It has neither failed nor ended, and is sent again after a pause. */
    AWAITING_RESEND,
    /** It has failed, and the next attempt follows after a backoff. */
    BACKING_OFF,
    /** The step is a sleep, or a wait for a signal. */
    WAITING;

    /** Returns the timer that runs during this phase. */
    Optional<Timer.Kind> timer() {
      return switch (this) {
        case READY, CALLED -> Optional.empty();
        case SENT -> Optional.of(Timer.Kind.REPLY);
        case AWAITING_RESEND -> Optional.of(Timer.Kind.RESEND);
        case BACKING_OFF -> Optional.of(Timer.Kind.BACKOFF);
        case WAITING -> Optional.of(Timer.Kind.WAIT);
      };
    }
  }

  Attempt(RequestKey request, Phase phase, boolean isResent) {
    this(request, phase, isResent, Duration.ZERO);
  }

  Attempt in(Phase next) {
    return new Attempt(request, next, isResent);
  }

  /** Returns this attempt once it may have reached its receiver. */
  Attempt delivered() {
    return new Attempt(request, phase, true, timeLeft);
  }

  boolean isOpen() {
    return phase == Phase.CALLED || phase == Phase.SENT;
  }
}

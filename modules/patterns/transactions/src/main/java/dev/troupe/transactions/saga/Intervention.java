package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * A command that changes the course of a saga. All but {@link Stop} and {@link Settle} may be
 * resent.
 */
@API(status = API.Status.INTERNAL)
public sealed interface Intervention extends Saga.Input {

  RequestKey id();

  ActorRef<Reply> replyTo();

  /**
   * Completes a step that waits for a signal, also before the saga has reached it.
   *
   * @param fingerprint of the value's id, or else a number that is new for each call
   * @param holdMillis how long the shard may hold it for the next round; 0 from version 0.5
   */
  record Signal(
      RequestKey id,
      String step,
      Facts value,
      long fingerprint,
      long holdMillis,
      ActorRef<Reply> replyTo)
      implements Intervention {
    /** The upper 16 bits of the fingerprint of a signal without an id, after version 0.6.0. */
    private static final long WITHOUT_ID = 0x7a3c;

    /** The time to hold counts down from this, from the moment of the call. */
    public static final Duration MAX_HOLD = Duration.ofSeconds(55);

    /** Returns how long ago it was sent, as far as that is known. */
    Duration age() {
      return holdMillis == 0 ? Duration.ZERO : MAX_HOLD.minusMillis(holdMillis);
    }

    /**
     * Returns the fingerprint of a call without an id. The mark is part of the number, because a
     * node of version 0.6.0 may be set to reject a message with a new field.
     */
    public static long fingerprintOfCall(long number) {
      return (WITHOUT_ID << 48) | (number & 0xffff_ffff_ffffL);
    }

    /** The hash of one id in 65,536 has the mark too, so this may only decide on a warning. */
    boolean withoutId() {
      return fingerprint >>> 48 == WITHOUT_ID;
    }

    public Signal heldFor(Duration time) {
      return new Signal(id, step, value, fingerprint, Math.max(0, time.toMillis()), replyTo);
    }
  }

  /** Parks an unfinished saga. An attempt that is open goes on, and its outcome is stored. */
  record Stop(RequestKey id, String by, String reason, ActorRef<Reply> replyTo)
      implements Intervention {}

  /**
   * Records what an operator knows about a step of a parked saga, which stays parked.
   *
   * @param isDone true if the step's effect stands; false if it never had one, or was undone by
   *     hand
   * @param result of a step that is done
   */
  record Settle(
      RequestKey id,
      String step,
      boolean isDone,
      Facts result,
      String by,
      String reason,
      ActorRef<Reply> replyTo)
      implements Intervention {}

  /** Compensates a saga that has not requested its pivot. */
  record Cancel(RequestKey id, String reason, ActorRef<Reply> replyTo) implements Intervention {}

  /**
   * Stores a {@link LateSuccess}.
   *
   * @param id of its saga, or {@link LateSuccess#deadLetterId} after {@link Verdict#NO_SUCH_SAGA}
   */
  record RecordSuccess(RequestKey id, LateSuccess success, ActorRef<Reply> replyTo)
      implements Intervention {}

  record Reply(Verdict verdict) implements Wire {}

  enum Verdict {
    ACCEPTED,
    TOO_LATE,
    /** The saga has finished, and its steps are no longer known. */
    EVICTED,
    NO_SUCH_SAGA,
    NO_SUCH_SIGNAL,
    NEEDS_DEPLOY,
    /** With this value, the saga would exceed {@link SagaSize#MAX_BYTES}. */
    TOO_LARGE,
    /** The current round has another value of this signal, and a next one may follow. */
    TOO_EARLY,
    NOT_PARKED,
    /** The saga has no such step, or the step's state does not allow that. */
    CANNOT_SETTLE,
    /** An attempt of the step may still change its outcome. */
    ATTEMPT_OPEN,
    NEEDS_RESULT,
    /**
     * The wait has a signal with this id, but another text. Earlier releases send no id with a
     * value, and so never get this reply.
     */
    OTHER_VALUE
  }
}

package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** A command that changes the course of a running saga. Idempotent. */
@API(status = API.Status.INTERNAL)
public sealed interface Intervention extends Saga.Input {

  RequestKey id();

  ActorRef<Reply> replyTo();

  /**
   * Completes a step that waits for a signal, also before the saga has reached it.
   *
   * @param fingerprint of the value, the same in every build; 0 from version 0.4
   */
  record Signal(RequestKey id, String step, Facts value, long fingerprint, ActorRef<Reply> replyTo)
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
    /** The current round has another value of this signal, and a next one may follow. */
    TOO_EARLY
  }
}

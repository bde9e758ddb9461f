package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Participant;

/**
 * Why Troupe, and not the application, has rejected {@link SagaParticipant#perform}. Nothing is
 * stored. A caller of an earlier release takes any reply but {@code Refused} for a success, so the
 * cause travels as the sequence number of that reply's key, which is otherwise 1.
 */
enum Rejection {
  KEY_REUSED(2),
  FUNCTION_FAILED(3);

  private final long sequence;

  Rejection(long sequence) {
    this.sequence = sequence;
  }

  void send(Participant.Perform request, String reason) {
    var key = new RequestKey(request.key().client(), sequence);
    request.replyTo().tell(new Participant.Refused(key, reason));
  }

  /**
   * @param wasResent whether a duplicate of the request may be in flight, and may yet succeed
   */
  static TroupeException toException(String what, Participant.Refused reply, boolean wasResent) {
    if (reply.key().sequence() == KEY_REUSED.sequence) {
      return RejectedException.byTroupe(what + " was rejected: " + reply.reason());
    } else if (reply.key().sequence() == FUNCTION_FAILED.sequence) {
      String message =
          "%s has failed: %s. Fix the function, and retry with that key"
              .formatted(what, reply.reason());
      return wasResent ? new OutcomeUnknownException(message) : RejectedException.byTroupe(message);
    }
    return new RejectedException(what + " was refused: " + reply.reason());
  }
}

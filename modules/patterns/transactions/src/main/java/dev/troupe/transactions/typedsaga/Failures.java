package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.transactions.calls.UnreadableSteps;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Setback;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reports the requests that a participant has neither performed nor refused. */
record Failures(ActorSystem<?> system, String participant) {

  /** An id reads {@code DEFINITION:KEY/1}, with no definition for an action outside a saga. */
  static String definitionOf(String saga) {
    return saga.split(":", 2)[0];
  }

  void log(Perform request, Throwable failure) {
    String definition = definitionOf(request.saga());
    FailureReporter.of(
            system, FailureReporter.Kind.SAGA, definition.isEmpty() ? participant : definition)
        .attemptFailed("'%s' of %s".formatted(request.what(), request.saga()), failure);
  }

  /** Returns whether a pure function has thrown this on purpose. A bug must not cancel orders. */
  static boolean refuses(Perform request, Throwable failure) {
    return switch (FailureKind.of(failure)) {
      case REFUSAL -> true;
      case OTHER ->
          !(failure instanceof TimeoutException || failure instanceof CancellationException);
      case REJECTED_BY_TROUPE -> definitionOf(request.saga()).isEmpty();
      case UNREADABLE, BUG -> false;
    };
  }

  static String reasonOfRefusal(Throwable failure) {
    return Callbacks.cause(failure) instanceof RejectedException it
        ? "" + it.getMessage()
        : FailureReporter.reason(failure);
  }

  void failed(Perform request, Throwable failure) {
    if (FailureKind.of(failure) == FailureKind.UNREADABLE) {
      UnreadableSteps.report(system, request.saga(), request.what(), "" + failure.getMessage());
      unreadable(request, failure.getMessage());
      return;
    }
    log(request, failure);
    String reason = FailureReporter.reason(failure);
    if (definitionOf(request.saga()).isEmpty()) {
      Rejection.FUNCTION_FAILED.send(request, reason);
    } else {
      new Setback(Setback.Kind.FAILED, reason).sendFor(request);
    }
  }

  void unreadable(Perform request, String reason) {
    String action = request.what();
    var trace = Troupe.get(system).node().trace();
    trace.emit("step-unreadable", "participant", participant, "action", action, "reason", reason);
    if (!definitionOf(request.saga())
        .isEmpty()) { // Any other caller resends until it gets a final reply.
      Setback.unreadable(participant, action, reason).sendFor(request);
    }
  }
}

package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.saga.Participant;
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
      unreadable(request, failure.getMessage());
      return;
    }
    log(request, failure);
    String reason = FailureReporter.reason(failure);
    if (definitionOf(request.saga()).isEmpty()) {
      Rejection.FUNCTION_FAILED.send(request, reason);
    } else {
      reply(request, Setback.Kind.FAILED, reason);
    }
  }

  void unreadable(Perform request, String reason) {
    String action = request.what();
    var trace = Troupe.get(system).node().trace();
    trace.emit("step-unreadable", "participant", participant, "action", action, "reason", reason);
    String note = "'%s' cannot perform '%s': %s".formatted(participant, action, reason);
    reply(request, Setback.Kind.NOT_DEPLOYED, note);
  }

  /** Another node may run a build that knows only the replies of {@link Participant}. */
  private static void reply(Perform request, Setback.Kind kind, String reason) {
    if (definitionOf(request.saga()).isEmpty()) {
      return; // The caller resends until it gets a final reply.
    }
    if (request.replyTo().path().address().hasLocalScope()
        || Partitions.contains(request.replyTo())) {
      request
          .replyTo()
          .unsafeUpcast()
          .tell(new Setback.Of(request.key(), new Setback(kind, reason)));
    } else if (kind != Setback.Kind.FAILED) {
      request.replyTo().tell(new Participant.Overloaded(request.key()));
    }
  }
}

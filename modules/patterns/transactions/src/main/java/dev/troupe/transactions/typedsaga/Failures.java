package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.Troupe;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Setback;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reports the requests that a participant or a service has neither performed nor refused. */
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

  void failed(Perform request, Throwable failure) {
    log(request, failure);
    reply(request, Setback.Kind.FAILED, FailureReporter.reason(failure));
  }

  void unreadable(Perform request, String reason) {
    String action = request.what();
    var trace = Troupe.get(system).node().trace();
    trace.emit("step-unreadable", "participant", participant, "action", action, "reason", reason);
    String note = "'%s' cannot perform '%s': %s".formatted(participant, action, reason);
    reply(request, Setback.Kind.NOT_DEPLOYED, note);
  }

  /** Another node may run a build that knows only the replies of {@link Participant}. */
  static void reply(Perform request, Setback.Kind kind, String reason) {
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

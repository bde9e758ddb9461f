package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Intervention;
import dev.troupe.transactions.saga.LateSuccess;
import org.apiguardian.api.API;

/**
 * Reports the success of an abandoned call to its saga, wherever that runs, until its shard has
 * decided.
 */
@API(status = API.Status.INTERNAL)
public record LateSuccessSender(Placement placement) {
  public void send(LateSuccess success) {
    String definition = Failures.definitionOf(success.saga().client());
    if (definition.isEmpty()) {
      return; // The saga was not started through the extension.
    }
    Resender.call(
            placement,
            "saga-" + definition,
            actor ->
                actor.<Intervention.Reply>ask(
                    it -> new Intervention.RecordSuccess(success.saga(), success, it),
                    Resender.TIMEOUT,
                    () -> new UnavailableException("No reply about " + success.saga())))
        .whenComplete(
            (reply, failure) -> {
              if (failure != null || reply.verdict() == Intervention.Verdict.NEEDS_DEPLOY) {
                Actors.schedule(placement.system(), Resender.TIMEOUT, () -> send(success));
              }
            });
  }
}

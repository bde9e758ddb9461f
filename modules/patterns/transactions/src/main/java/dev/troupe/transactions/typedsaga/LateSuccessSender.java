package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Intervention;
import dev.troupe.transactions.saga.Intervention.Verdict;
import dev.troupe.transactions.saga.LateSuccess;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/** Sends a {@link LateSuccess} to its saga, wherever that runs, until its shard has decided. */
@API(status = API.Status.INTERNAL)
public record LateSuccessSender(Placement placement) {
  /** Completes when the success is stored, or needs no record. It never fails. */
  public CompletionStage<Done> send(LateSuccess success) {
    var decided = new CompletableFuture<Done>();
    if (Failures.definitionOf(success.saga().client()).isEmpty()) {
      decided.complete(Done.done()); // The saga was not started through the extension.
    } else {
      send(success.saga(), success, decided);
    }
    return decided;
  }

  private void send(RequestKey id, LateSuccess success, CompletableFuture<Done> decided) {
    Resender.call(
            placement,
            "saga-" + Failures.definitionOf(id.client()),
            actor ->
                actor.<Intervention.Reply>ask(
                    it -> new Intervention.RecordSuccess(id, success, it),
                    Resender.TIMEOUT,
                    () -> new UnavailableException("No reply about " + id)))
        .whenComplete(
            (reply, failure) -> {
              if (failure != null || reply.verdict() == Verdict.NEEDS_DEPLOY) {
                Actors.schedule(
                    placement.system(), Resender.INTERVAL, () -> send(id, success, decided));
              } else if (reply.verdict() == Verdict.NO_SUCH_SAGA) {
                send(success.deadLetterId(), success, decided);
              } else {
                decided.complete(Done.done());
              }
            });
  }
}

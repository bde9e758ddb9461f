package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * A participant whose state is elsewhere, such as in a sharded entity. Troupe stores nothing for
 * it, so the callee must follow the rules of {@link Participant}.
 */
@API(status = API.Status.EXPERIMENTAL)
@FunctionalInterface
public interface SagaService<T> {

  /**
   * One request, which can be made several times, also concurrently.
   *
   * @param action the name of the action or compensation
   * @param stepId identifies the saga and the step; the same for an action and its compensation
   */
  record Call(String action, String stepId) {}

  /**
   * Performs an action or a compensation, without blocking.
   *
   * @return completes when that is durable. {@link RejectedException} refuses the step, and asserts
   *     that it had no effect. After any other failure the outcome is unknown, and it is retried
   */
  CompletionStage<?> perform(Call call, T data);

  @API(status = API.Status.INTERNAL)
  static <T> void start(Placement placement, String name, Class<T> type, SagaService<T> service) {
    var json = JsonValues.of(placement.system(), type);
    placement.<Perform>onThisNode(
        Participant.key(name).name(),
        Behaviors.receiveMessage(
            request -> {
              var call = new Call(request.what(), request.saga() + "/" + request.step());
              CompletableFuture.completedStage(request.facts())
                  .thenCompose(
                      facts -> service.perform(call, json.readOfAnyBuild(facts.text(Sagas.DATA))))
                  .whenComplete((result, failure) -> reply(placement, request, failure));
              return Behaviors.same();
            }));
  }

  private static void reply(Placement placement, Perform request, Throwable failure) {
    switch (Guard.cause(failure)) {
      case null -> request.replyTo().tell(new Participant.Done(request.key(), Facts.NONE));
      case RejectedException e ->
          request.replyTo().tell(new Participant.Refused(request.key(), e.getMessage()));
      case Throwable e -> {
        var log = placement.system().log();
        log.warn(
            "'{}' of saga {} has an unknown outcome: {}",
            request.what(),
            request.saga(),
            e.toString());
      }
    }
  }
}

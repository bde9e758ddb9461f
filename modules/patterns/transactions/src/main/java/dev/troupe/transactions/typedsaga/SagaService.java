package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.runner.DroppedStageCheck;
import dev.troupe.transactions.calls.NodeCalls;
import dev.troupe.transactions.saga.Participant;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.function.Procedure2;
import org.apiguardian.api.API;

/**
 * A participant whose state is elsewhere, such as in a sharded entity. Troupe stores nothing for
 * it, so the callee must follow the rules of {@link Participant}.
 *
 * <p>Start it with {@code Transactions.service}, and name it in a flow with {@code Step.of}. Pass
 * {@link Call#idempotencyKey} to the callee. A compensation can arrive before its action.
 *
 * <p>For example, start {@code service("parcels", Order.class, SagaService.blocking(function))},
 * where the function is {@code (call, order) -> parcels.ship(call.idempotencyKey(), order)}. The
 * step is then {@code Step.of("parcels", "ship")}, and {@link Call#action} returns {@code "ship"}.
 *
 * <p>If a saga's node lacks the service, the saga calls it on another node. That node does not know
 * the step's timeout: it interrupts no call, and abandons one according to {@code
 * troupe.saga.call-timeout}. The service can then also get a few more calls than the retry policy
 * allows. If either matters, start the service on every node that runs the saga.
 */
@API(status = API.Status.STABLE)
@FunctionalInterface
public interface SagaService<T> {

  /**
   * One request, which is made again after a failure or a crash.
   *
   * @param action the name of the action or compensation
   * @param stepId identifies the saga and the step; the same for an action and its compensation
   */
  record Call(String action, String stepId) {
    /**
     * Returns a key for the callee: the same in every attempt, and different for each action of
     * each step.
     */
    public String idempotencyKey() {
      return NodeCalls.Service.idempotencyKey(action, stepId);
    }
  }

  /**
   * Returns a service whose function returns when its effect is durable. It may block and throw. It
   * must await any stage that it gets, with {@code toCompletableFuture().get()}.
   */
  static <T> SagaService<T> blocking(Procedure2<Call, T> function) {
    return new BlockingService<>(function);
  }

  /**
   * Performs an action or a compensation, on a thread of its own.
   *
   * @return completes when that is durable. Your own {@link RejectedException} refuses the step,
   *     and asserts that it had no effect. After any other failure the outcome is unknown, and it
   *     is retried
   */
  CompletionStage<?> perform(Call call, T data);

  @API(status = API.Status.INTERNAL)
  static <T> void start(
      ActorSystem<?> system,
      NodeCalls calls,
      String name,
      Class<T> type,
      OptionalInt concurrency,
      SagaService<T> service) {
    DroppedStageCheck.of(service instanceof BlockingService<T> it ? it.function() : service)
        .report(system, "the service '%s'".formatted(name));
    var json = JsonValues.of(system, type);
    calls.register(
        name,
        concurrency,
        (action, stepId, facts) ->
            service.perform(new Call(action, stepId), json.readOfAnyBuild(facts.text(Sagas.DATA))));
  }
}

package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Participant;
import java.util.concurrent.CompletionStage;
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
   * @return completes when that is durable. Your own {@link RejectedException} refuses the step,
   *     and asserts that it had no effect. After any other failure the outcome is unknown, and it
   *     is retried
   */
  CompletionStage<?> perform(Call call, T data);

  @API(status = API.Status.INTERNAL)
  static <T> void start(Placement placement, String name, Class<T> type, SagaService<T> service) {
    ServiceCalls.start(placement, name, JsonValues.of(placement.system(), type), service);
  }
}

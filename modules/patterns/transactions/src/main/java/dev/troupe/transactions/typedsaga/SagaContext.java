package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** What a function of a {@link SagaFlow} knows: the saga's data, and the earlier steps' results. */
@API(status = API.Status.EXPERIMENTAL)
public final class SagaContext<T> {

  private final ActorSystem<?> system;
  private final Known known;
  private final String stepId;
  private final T data;

  SagaContext(ActorSystem<?> system, Class<T> type, Known known, String stepId) {
    this.system = system;
    this.known = known;
    this.stepId = stepId;
    this.data = JsonValues.of(system, type).readOfAnyBuild(known.facts().text(Sagas.DATA));
  }

  /** Returns the data with which the saga was started. */
  public T data() {
    return data;
  }

  /**
   * Returns the idempotency key of this step: the same in every attempt, and in its compensation.
   */
  public String stepId() {
    return stepId;
  }

  /**
   * Returns the result of an earlier step.
   *
   * @throws NoSuchElementException if it has none, which fails this attempt; see {@link #find}
   */
  public <R> R get(FlowStep<T, R> step) {
    return find(step)
        .orElseThrow(
            () ->
                new NoSuchElementException(
                    "The step '%s' has no result: use find for a step that can be skipped or time out"
                        .formatted(step.name())));
  }

  /**
   * Returns the result of an earlier step; empty if it was skipped, or its signal did not arrive.
   */
  public <R> Optional<R> find(FlowStep<T, R> step) {
    return step.result(system, known::of);
  }

  <R> Facts encode(Class<R> type, R result) {
    return Sagas.facts(JsonValues.of(system, type), result);
  }
}

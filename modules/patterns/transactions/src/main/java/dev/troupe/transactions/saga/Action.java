package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * What a {@link SagaMachine} asks its shard to do, once the events of the same input are durable.
 */
sealed interface Action {

  record Send(Receiver receiver, StepCalls.Invocation invocation) implements Action {}

  /** Prevents a request that has not reached its receiver. */
  record Withdraw(RequestKey request) implements Action {}

  record StartTimer(Timer timer, Duration delay) implements Action {}

  /** Only saves work: the machine ignores a timer that it no longer needs. */
  record CancelTimer(Timer timer) implements Action {}

  record Reply<R>(Consumer<R> caller, R reply) implements Action {
    void send() {
      caller.accept(reply);
    }
  }

  /** Passes an input back to the machine, behind those that are waiting. */
  record Enqueue(Input input) implements Action {}

  /** Logs a setback that no receiver has logged. */
  record Log(Progress saga, Setback setback) implements Action {}

  /** Warns that a repeated wait has counted a signal without an id, after an equal one. */
  record LogEqualSignal(Progress saga, String step) implements Action {}

  /** Follows {@link Input.Drain}, when no attempt is open any more. */
  record Drained() implements Action {}
}

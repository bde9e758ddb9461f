package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;

/**
 * Takes the requests of one shard to a function, a service or a participant. Whatever those reply
 * returns to the shard as an {@link Input.Outcome}. A delivery never retries: {@link Attempts}
 * does.
 */
interface Delivery {
  void send(Receiver receiver, StepCalls.Invocation invocation);

  /** Prevents a request that still waits for a permit, or for its receiver to be located. */
  void withdraw(RequestKey request);
}

package dev.troupe.transactions.typedsaga;

import dev.troupe.transactions.saga.LocalStep;
import org.apiguardian.api.API;

/**
 * A message from outside for which a saga can wait, such as an approval or a payment's webhook.
 *
 * @param name unique within a definition
 * @param type the class of its value, which has up to 4 kB of JSON
 */
@API(status = API.Status.STABLE)
public record Signal<V>(String name, Class<V> type) {

  /** What became of a signal. */
  public enum Delivery {
    /** The saga has durably stored this value, now or at an earlier call. */
    ACCEPTED,
    /** The saga has another value, has skipped or ended the wait, or is compensated. */
    IGNORED,
    /** The saga finished so long ago that it is unknown whether an earlier call was accepted. */
    FINISHED
  }

  String step() {
    return LocalStep.SIGNAL + name;
  }
}

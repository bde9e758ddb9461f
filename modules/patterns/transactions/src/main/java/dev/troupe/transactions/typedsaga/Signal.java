package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.saga.LocalStep;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * A message from outside for which a saga can wait, such as an approval or a payment's webhook.
 *
 * @param name unique within a definition
 * @param type the class of its value, which has up to 64 kB of JSON
 */
@API(status = API.Status.STABLE)
public record Signal<V>(String name, Class<V> type) {

  /** What became of a signal. */
  public enum Delivery {
    /** The saga has durably stored this signal, now or at an earlier call. */
    ACCEPTED,
    /** The saga has another signal, has skipped or ended the wait, or is compensated. */
    IGNORED,
    /** The saga finished so long ago that it is unknown whether an earlier call was accepted. */
    FINISHED
  }

  /**
   * A value with an id, such as that of a payment. A saga recognizes a duplicate by that id.
   * Without one, a {@linkplain SagaFlow#repeatFrom repeated} wait counts each call of {@link
   * Sagas#signal}.
   */
  public interface Identified {
    /** Returns the same text for each delivery of one signal, and another for any other. */
    String signalId();
  }

  /**
   * Returns the number by which a repeated wait recognizes a duplicate, or a resend of this call.
   */
  long fingerprint(ActorSystem<?> system, Object value) {
    if (!(value instanceof Identified it)) {
      return SignalSender.newId(system);
    }
    String id = it.signalId();
    if (id == null || id.isEmpty()) {
      throw RejectedException.byTroupe(
          "The signal '%s' has no id: pass one, or return one from signalId()".formatted(name));
    }
    return JsonValues.of(system, String.class).fingerprint(id);
  }

  String step() {
    return LocalStep.SIGNAL + name;
  }
}

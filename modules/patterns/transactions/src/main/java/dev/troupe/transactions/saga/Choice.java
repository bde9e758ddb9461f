package dev.troupe.transactions.saga;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * How a caller wants its saga to start. It travels beside {@link Saga.Start}, whose components are
 * fixed.
 *
 * @param signal stored in the same write as the start
 * @param patienceMillis how long the caller awaits the outcome; 0 if it does so briefly or not at
 *     all, or runs version 0.5
 * @param queuedMillis how much of that time had passed when the start was sent
 */
@API(status = API.Status.INTERNAL)
public record Choice(
    Outline outline, Optional<FirstSignal> signal, long patienceMillis, long queuedMillis) {
  public record FirstSignal(String step, Facts value, long fingerprint) {}
}

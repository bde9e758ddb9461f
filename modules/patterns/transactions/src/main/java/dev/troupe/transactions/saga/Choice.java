package dev.troupe.transactions.saga;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * How a caller wants its saga to start. It travels beside {@link Saga.Start}, whose components are
 * fixed.
 *
 * @param signal stored in the same write as the start
 */
@API(status = API.Status.INTERNAL)
public record Choice(Outline outline, Optional<FirstSignal> signal) {
  public record FirstSignal(String step, Facts value, long fingerprint) {}
}

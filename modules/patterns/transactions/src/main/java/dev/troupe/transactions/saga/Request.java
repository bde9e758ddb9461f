package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Instant;
import java.util.Optional;

/**
 * A persisted request to a participant. Every retry sends exactly this.
 *
 * @param key never used for another request
 */
public record Request(RequestKey key, String participant, String what, Facts facts) {

  static Facts until(Instant end) {
    return Facts.of("until", end.toEpochMilli());
  }

  /** Returns the end of a {@link LocalStep.Wait}; empty for any other request. */
  Optional<Instant> waitsUntil() {
    return participant.equals(LocalStep.WAITS)
        ? Optional.of(Instant.ofEpochMilli(facts.number("until")))
        : Optional.empty();
  }

  String describeTimeout() {
    return "'%s' did not reply to '%s' in time".formatted(participant, what);
  }
}

package dev.troupe.journal.store;

import java.io.IOException;
import org.apiguardian.api.API;

/** A sequence number that the journal already has: two writers use the same persistence id. */
@API(status = API.Status.INTERNAL)
public final class StaleWriteException extends IOException {

  private static final long serialVersionUID = 1;

  public StaleWriteException(String persistenceId, long sequenceNr, long highest) {
    super(
        "event %d of persistence id %s is refused: the journal has its events up to %d. Another writer uses this id; run only one actor per persistence id at a time."
            .formatted(sequenceNr, persistenceId, highest));
  }
}

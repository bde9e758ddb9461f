package dev.troupe.journal.rows;

import dev.troupe.core.Wire;
import org.apiguardian.api.API;

/**
 * Wraps an event, as Pekko's {@code Tagged} does. The journal applies the changes, and stores and
 * replays only the event.
 */
@API(status = API.Status.INTERNAL)
public record WithRows(Wire event, RowChanges changes) implements Wire {
  public static Wire unwrap(Wire event) {
    return event instanceof WithRows it ? it.event() : event;
  }
}

package dev.troupe.journal.rows;

import org.apiguardian.api.API;

/**
 * Wraps an event, as Pekko's {@code Tagged} does. The journal applies the changes, and stores and
 * replays only the event.
 */
@API(status = API.Status.INTERNAL)
public interface WithRows {
  Object event();

  RowChanges changes();

  static Object unwrap(Object event) {
    return event instanceof WithRows it ? it.event() : event;
  }
}

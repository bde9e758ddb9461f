package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.cqrs.FailedEvents.Stored;
import java.sql.SQLException;
import java.util.concurrent.TimeoutException;

/** An event was not applied, and its transaction is rolled back. */
final class EventFailure extends SQLException {
  /** The cause for a straggler that has used its connection. It costs no attempt. */
  static final class Evicted extends Exception {
    Evicted() {
      super("it is slow, and runs again in another transaction");
    }
  }

  final long ordinal;
  final String event;

  EventFailure(Stored it, Throwable cause) {
    super("the projection failed at " + it.describe(), cause);
    this.ordinal = it.ordinal();
    this.event = it.describe();
  }

  /** A statement that was cancelled at the event's timeout is not the database's fault. */
  boolean isOutage() {
    return !(getCause() instanceof TimeoutException) && Sql.isOutage(getCause());
  }

  /**
   * A deferred constraint or a swallowed error fails the transaction after the projection has
   * returned.
   */
  static boolean isDeferred(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("23...|25P02|P0001");
  }
}

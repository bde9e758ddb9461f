package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.RetryPolicy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apiguardian.api.API;

/**
 * Turns events into rows. Implemented by the application.
 *
 * <p>Rows must depend on the events alone. A projection that reads a clock, another table or a
 * service produces different rows when the view is rebuilt.
 *
 * <p>For example, {@link #name}, {@link #version} and {@link #events} return {@code "sales"}, 1 and
 * {@code Events.tagged("sales")}. {@link #create} creates the tables, and {@link #apply} writes the
 * rows for the envelope's {@code event()}. Start the view with {@code Transactions.view}.
 */
public interface Projection {

  /**
   * Returns the name of the view: up to 40 lowercase letters, digits and underscores, starting with
   * a letter.
   */
  String name();

  /** Returns the version. When it changes, the view is rebuilt alongside the serving generation. */
  int version();

  /** Selects the events to apply. */
  Events events();

  /**
   * Creates the tables and indexes. Use unqualified names: the connection defaults to a new schema,
   * which has only the table {@code troupe_owner}. It may be called again after a rollback. It must
   * not commit or roll back itself.
   */
  void create(Connection connection) throws SQLException;

  /**
   * Applies one event; events arrive in order. If it throws or the node crashes, the transaction is
   * rolled back and the event is applied again. Events of other persistence ids overtake one that
   * fails or is slow, and their calls may overlap, unless the view {@linkplain #needsTotalOrder
   * needs a total order}. A {@code RejectedException} dead-letters the event. It must not commit,
   * roll back or alter tables.
   *
   * @param connection inside a transaction
   */
  void apply(Connection connection, EventEnvelope event) throws SQLException;

  /** Returns how an event is retried before it becomes a dead letter. */
  @API(status = API.Status.STABLE)
  default RetryPolicy retryPolicy() {
    return RetryPolicy.DEFAULT;
  }

  /** Returns the time after which a dead letter is skipped; by default never. */
  @API(status = API.Status.STABLE)
  default Optional<Duration> deadLetterRetention() {
    return Optional.empty();
  }

  /**
   * Returns whether the rows depend on the order of events with different persistence ids. A
   * failing event then pauses the whole view, and is retried indefinitely, without a timeout.
   */
  @API(status = API.Status.STABLE)
  default boolean needsTotalOrder() {
    return false;
  }

  /**
   * Returns how many workers apply the events, from 1 to 64, in a view of the {@code Transactions}
   * extension that needs no total order. Each has its own persistence ids, and they are spread over
   * the nodes that start the view with more than one. Any deploy can change the number, without a
   * rebuild.
   */
  @API(status = API.Status.STABLE)
  default int workers() {
    return 1;
  }
}

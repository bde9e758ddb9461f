package dev.troupe.transactions.cqrs;

import java.sql.Connection;
import java.sql.SQLException;
import org.apache.pekko.persistence.query.EventEnvelope;

/**
 * Turns events into rows. Implemented by the application.
 *
 * <p>Rows must depend on the events alone. A projection that reads a clock, another table or a
 * service produces different rows when the view is rebuilt.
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
   * rolled back and the event is applied again. It must not commit, roll back or alter tables.
   *
   * @param connection inside a transaction
   */
  void apply(Connection connection, EventEnvelope event) throws SQLException;
}

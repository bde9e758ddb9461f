package dev.troupe.core.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.apiguardian.api.API;

/**
 * A data source with the timeouts of Troupe's own transactions. Lower ones that the application has
 * set stay in effect. All methods block.
 *
 * @param timeout how long either side waits for a silent other: this node for a reply, and
 *     PostgreSQL for the next statement of a transaction, whose locks it then frees
 * @param lockTimeout how long a statement waits for a lock
 */
@API(status = API.Status.INTERNAL)
public record Database(DataSource source, Duration timeout, Duration lockTimeout) {
  /** Uses a connection. */
  public interface Work<T> {
    T in(Connection connection) throws SQLException;
  }

  /**
   * Lends a connection in auto-commit mode. Afterwards, it rolls back what is not committed, and
   * restores the connection's settings.
   */
  public <T> T connect(Work<T> work) throws SQLException {
    try (Connection connection = source.getConnection()) {
      boolean autoCommit = connection.getAutoCommit();
      Sql.Cleanup network = Sql.limitNetworkWait(connection, timeout);
      Sql.Cleanup mode =
          () -> {
            rollBack(connection);
            connection.setAutoCommit(autoCommit);
          };
      try (network;
          mode) {
        // A pool without auto-commit may have begun a transaction, whose isolation level is fixed.
        connection.setAutoCommit(true);
        Sql.Cleanup locks = limitLockWaitOfH2(connection);
        try (locks) {
          return work.in(connection);
        }
      }
    }
  }

  private static void rollBack(Connection connection) throws SQLException {
    if (!connection.getAutoCommit()) {
      connection.rollback();
    }
  }

  private Sql.Cleanup limitLockWaitOfH2(Connection connection) throws SQLException {
    int former =
        connection.getMetaData().getDatabaseProductName().equals("H2")
            ? Sql.select(connection, row -> row.getInt(1), "SELECT LOCK_TIMEOUT()").getFirst()
            : 0;
    if (former <= Sql.millis(lockTimeout)) {
      return () -> {};
    }
    Sql.run(connection, "SET LOCK_TIMEOUT " + Sql.millis(lockTimeout));
    return () -> {
      rollBack(connection);
      Sql.run(connection, "SET LOCK_TIMEOUT " + former);
    };
  }

  /**
   * Begins a transaction at one of the isolation levels of {@link Connection}. Except on
   * PostgreSQL, the caller must restore the level.
   */
  public void begin(Connection connection, int isolation) throws SQLException {
    if (!Sql.isPostgres(connection)) {
      connection.setTransactionIsolation(isolation);
      connection.setAutoCommit(false);
      return;
    }
    String level =
        switch (isolation) {
          case Connection.TRANSACTION_SERIALIZABLE -> "SERIALIZABLE";
          case Connection.TRANSACTION_REPEATABLE_READ -> "REPEATABLE READ";
          default -> "READ COMMITTED";
        };
    beginOnPostgres(connection, "SET TRANSACTION ISOLATION LEVEL " + level);
  }

  /** Begins a transaction with a {@code SET} statement, in one round trip. */
  public void beginOnPostgres(Connection connection, String set) throws SQLException {
    connection.setAutoCommit(false);
    // All is local to the transaction: a pooler would pass session state on to other clients.
    Sql.execute(
        connection,
        """
        %s; SELECT set_config(name, ms::text, true)
        FROM (VALUES ('idle_in_transaction_session_timeout', %d), ('lock_timeout', %d)) t (name, ms)
        WHERE current_setting(name)::interval NOT BETWEEN '1ms' AND ms * interval '1ms'"""
            .formatted(set, Sql.millis(timeout), Sql.millis(lockTimeout)));
  }
}

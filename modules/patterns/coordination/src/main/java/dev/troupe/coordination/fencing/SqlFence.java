package dev.troupe.coordination.fencing;

import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Prevents a replaced holder from writing to a SQL database. The token is checked and recorded in
 * the writing transaction, because a process can be paused between a separate check and its write.
 *
 * <pre>{@code
 * connection.setAutoCommit(false);
 * fence.check(connection, "invoices", held.token());
 * // write
 * connection.commit();
 * }</pre>
 *
 * <p>Create this table first:
 *
 * <pre>{@code
 * CREATE TABLE troupe_fence (resource VARCHAR(200) PRIMARY KEY, token BIGINT NOT NULL)
 * }</pre>
 *
 * and a row for each resource: {@code INSERT INTO troupe_fence VALUES ('invoices', 0)}.
 */
public final class SqlFence {

  /** A holder with a higher token has written. Roll back and stop working. */
  public static final class StaleTokenException extends SQLException {
    private static final long serialVersionUID = 1;

    StaleTokenException(String resource, long token, long highest) {
      super(
          "token %d for %s is stale: the highest is %d. Another holder has taken over: roll back and stop"
              .formatted(token, resource, highest));
    }
  }

  private static final Duration MAX_PAUSE = Duration.ofDays(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final String table;
  private final Optional<Duration> maxPause;

  /** Creates a fence on the table {@code troupe_fence}. */
  public SqlFence() {
    this("troupe_fence");
  }

  /**
   * Creates a fence on another table.
   *
   * @param table may contain letters, digits, {@code _} and {@code .}
   */
  public SqlFence(String table) {
    this(table, Optional.empty());
  }

  private SqlFence(String table, Optional<Duration> maxPause) {
    if (!table.matches("[A-Za-z0-9_.]+")) {
      throw new IllegalArgumentException(
          "invalid table name '%s': use letters, digits, _ and .".formatted(table));
    }
    this.table = table;
    this.maxPause = maxPause;
  }

  /**
   * Returns a fence at which a paused holder cannot block its successor indefinitely.
   *
   * <p>PostgreSQL aborts a checked transaction, and closes its connection, once it has been idle
   * for this long. With any database, {@link #check} sets a query timeout of twice this time,
   * rounded up to seconds, so that a successor that is still blocked gets an {@link SQLException}.
   *
   * @param limit from 1 ms to one day; longer than any gap between two statements of a transaction,
   *     and usually the lease TTL
   * @throws IllegalArgumentException if the limit is out of range
   */
  public SqlFence withMaxPause(Duration limit) {
    if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.compareTo(MAX_PAUSE) > 0) {
      throw new IllegalArgumentException(
          "invalid maximum pause %s: use 1 ms to one day".formatted(limit));
    }
    return new SqlFence(table, Optional.of(limit));
  }

  /**
   * Accepts and records a token unless a higher one has been recorded. It locks the resource's row,
   * which serializes the transactions of all its writers.
   *
   * <p>A holder that is paused before it commits therefore blocks its successor, indefinitely
   * unless the fence was created by {@link #withMaxPause}. Without that, each check fails after
   * waiting for a minute.
   *
   * @param connection the connection of the writing transaction, not in auto-commit mode
   * @throws StaleTokenException if a higher token has been recorded
   */
  public void check(Connection connection, String resource, long token) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalStateException(
          "the connection is in auto-commit mode: call setAutoCommit(false), and write in the same transaction");
    }
    String raise = "UPDATE %s SET token = ? WHERE resource = ? AND token <= ?".formatted(table);
    Duration timeout = maxPause.map(it -> it.multipliedBy(2)).orElse(TIMEOUT);
    Sql.Cleanup network = Sql.limitNetworkWait(connection, timeout.plus(TIMEOUT));
    try (network) {
      if (maxPause.isPresent()) {
        Sql.limitIdleTime(connection, maxPause.get());
      }
      if (Sql.runWithin(timeout, connection, raise, token, resource, token) == 0) {
        throw new StaleTokenException(resource, token, highest(connection, resource));
      }
    }
  }

  private long highest(Connection connection, String resource) throws SQLException {
    String read = "SELECT token FROM %s WHERE resource = ?".formatted(table);
    var tokens = Sql.select(connection, row -> row.getLong(1), read, resource);
    if (tokens.isEmpty()) {
      throw new SQLException(
          "%s has no row for '%s': INSERT INTO %s VALUES ('%s', 0)"
              .formatted(table, resource, table, resource));
    }
    return tokens.getFirst();
  }
}

package dev.troupe.scenarios.clustering;

import com.typesafe.config.Config;
import dev.troupe.coordination.fencing.SqlFence;
import dev.troupe.coordination.fencing.SqlFence.StaleTokenException;
import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * The signatures of all clerks, in an external database.
 *
 * @param url the JDBC URL
 * @param isFenced whether writes with a stale token are rejected
 */
record SignatureTable(String url, boolean isFenced) {

  static final String SCHEMA =
      """
      CREATE SEQUENCE terms;
      CREATE TABLE signatures (token BIGINT, node VARCHAR);
      CREATE TABLE troupe_fence (resource VARCHAR(200) PRIMARY KEY, token BIGINT NOT NULL);
      INSERT INTO troupe_fence VALUES ('signatures', 0)
      """;

  private static final SqlFence FENCE = new SqlFence();

  static SignatureTable of(Config config, boolean isFenced) {
    return new SignatureTable(config.getString("troupe.scenario.database"), isFenced);
  }

  /** Returns an increasing number, for singletons without a fencing token. */
  long next() throws SQLException {
    try (var connection = DriverManager.getConnection(url)) {
      return number(connection, "SELECT NEXT VALUE FOR terms");
    }
  }

  /**
   * The result of a write.
   *
   * @param highest the highest token that has signed
   */
  record Attempt(long highest, boolean isDone) {}

  Attempt sign(long token, String node) throws SQLException {
    try (var connection = DriverManager.getConnection(url)) {
      connection.setAutoCommit(false);
      boolean isDone = write(connection, token, node);
      return new Attempt(number(connection, "SELECT MAX(token) FROM signatures"), isDone);
    }
  }

  /** Returns whether it was written. If fenced, a write with a stale token is not. */
  private boolean write(Connection connection, long token, String node) throws SQLException {
    try {
      if (isFenced) {
        FENCE.check(connection, "signatures", token);
      }
      Sql.run(connection, "INSERT INTO signatures VALUES (?, ?)", token, node);
      connection.commit();
      return true;
    } catch (StaleTokenException e) {
      connection.rollback();
      return false;
    }
  }

  private static long number(Connection connection, String query) throws SQLException {
    return Sql.select(connection, row -> row.getLong(1), query).getFirst();
  }
}

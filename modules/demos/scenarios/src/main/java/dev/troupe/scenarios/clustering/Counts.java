package dev.troupe.scenarios.clustering;

import com.typesafe.config.Config;
import dev.troupe.core.sql.Sql;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The counts of all counters, in an external database.
 *
 * @param url the JDBC URL
 */
record Counts(String url) {

  private static final int COUNTERS = 6;

  static final List<String> NAMES =
      IntStream.rangeClosed(1, COUNTERS).mapToObj(number -> "counter-" + number).toList();

  static final String SCHEMA =
      """
      CREATE TABLE counters (name VARCHAR PRIMARY KEY, additions BIGINT NOT NULL);
      INSERT INTO counters SELECT 'counter-' || x, 0 FROM SYSTEM_RANGE(1, %d)
      """
          .formatted(COUNTERS);

  static Counts of(Config config) {
    return new Counts(config.getString("troupe.scenario.database"));
  }

  long read(String counter) throws SQLException {
    String query = "SELECT additions FROM counters WHERE name = ?";
    try (var connection = DriverManager.getConnection(url)) {
      return Sql.select(connection, row -> row.getLong(1), query, counter).getFirst();
    }
  }

  /** Writes the count unless it has changed since it was read. */
  boolean replace(String counter, long before, long after) throws SQLException {
    String change = "UPDATE counters SET additions = ? WHERE name = ? AND additions = ?";
    try (var connection = DriverManager.getConnection(url)) {
      return Sql.run(connection, change, after, counter, before) == 1;
    }
  }
}

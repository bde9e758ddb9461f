package dev.troupe.scenarios.clustering;

import com.typesafe.config.Config;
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
    try (var connection = DriverManager.getConnection(url);
        var select = connection.prepareStatement("SELECT additions FROM counters WHERE name = ?")) {
      select.setString(1, counter);
      try (var row = select.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }

  /** Writes the count unless it has changed since it was read. */
  boolean replace(String counter, long before, long after) throws SQLException {
    String change = "UPDATE counters SET additions = ? WHERE name = ? AND additions = ?";
    try (var connection = DriverManager.getConnection(url);
        var update = connection.prepareStatement(change)) {
      update.setLong(1, after);
      update.setString(2, counter);
      update.setLong(3, before);
      return update.executeUpdate() == 1;
    }
  }
}

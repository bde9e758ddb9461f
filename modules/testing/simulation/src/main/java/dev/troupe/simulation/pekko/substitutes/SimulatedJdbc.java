package dev.troupe.simulation.pekko.substitutes;

import dev.troupe.simulation.database.SimulatedDatabase;
import dev.troupe.simulation.pekko.Incarnation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import org.apiguardian.api.API;

/** Connects the nodes to the run's SQL database, if it has one. Rewritten code calls this class. */
@API(status = API.Status.INTERNAL)
public final class SimulatedJdbc {
  private SimulatedJdbc() {}

  public static boolean isActive() {
    return database().isPresent();
  }

  /** Applies a pool's settings, of which the last two may be null. */
  public static Connection connect(boolean autoCommit, String schema, String initSql)
      throws SQLException {
    Connection connection = database().orElseThrow().connect();
    if (schema != null) {
      connection.setSchema(schema);
    }
    if (initSql != null) {
      try (var statement = connection.createStatement()) {
        statement.execute(initSql);
      }
    }
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  public static Connection getConnection(String url) throws SQLException {
    return isActive() ? connect(true, null, null) : DriverManager.getConnection(url);
  }

  public static Connection getConnection(String url, Properties info) throws SQLException {
    return isActive() ? connect(true, null, null) : DriverManager.getConnection(url, info);
  }

  public static Connection getConnection(String url, String user, String password)
      throws SQLException {
    return isActive()
        ? connect(true, null, null)
        : DriverManager.getConnection(url, user, password);
  }

  private static Optional<SimulatedDatabase> database() {
    return Optional.ofNullable(Incarnation.running())
        .map(it -> it.node().sharedState().database().database())
        .filter(SimulatedDatabase::hasSql);
  }
}

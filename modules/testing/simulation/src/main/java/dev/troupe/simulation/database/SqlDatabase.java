package dev.troupe.simulation.database;

import dev.troupe.simulation.kernel.Host;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;

/** The application's own tables, in an in-memory H2 database that lasts for one run. */
final class SqlDatabase {
  private static final AtomicLong NAMES = new AtomicLong();

  private final String url =
      "jdbc:h2:mem:simulation%d;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE"
          .formatted(NAMES.incrementAndGet());
  private final Map<Connection, Host> owners = new LinkedHashMap<>();

  SqlDatabase(List<String> scripts) {
    try {
      DriverManager.getDriver(url);
    } catch (SQLException absent) {
      throw new IllegalStateException(
          "sqlDatabase(...) needs H2: add com.h2database:h2 as a test dependency", absent);
    }
    for (String script : scripts) {
      try {
        execute("RUNSCRIPT FROM 'classpath:%s'".formatted(script.replace("'", "''")));
      } catch (SQLException failed) {
        close();
        throw new IllegalArgumentException(
            "the script '%s' failed: name a resource on the class path, with SQL that H2 accepts in PostgreSQL mode. Cause: %s"
                .formatted(script, failed.getMessage()),
            failed);
      }
    }
  }

  /** First rolls back the open transactions of crashed nodes, as a server would. */
  Connection connect(Host owner) throws SQLException {
    for (Connection open : List.copyOf(owners.keySet())) {
      if (open.isClosed() || !owners.get(open).alive()) {
        open.close();
        owners.remove(open);
      }
    }
    Connection connection = open();
    owners.put(connection, owner);
    return connection;
  }

  void close() {
    try {
      execute("SHUTDOWN");
    } catch (SQLException failed) {
      throw new IllegalStateException("the run's SQL database could not be dropped", failed);
    }
  }

  private void execute(String sql) throws SQLException {
    try (var connection = open();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** The guard redirects {@code DriverManager.getConnection} to this class. */
  private Connection open() throws SQLException {
    return DriverManager.getDriver(url).connect(url, new Properties());
  }
}

package dev.troupe.simulation.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.simulation.kernel.Host;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** The application's own tables, in an in-memory H2 database that lasts for one run. */
final class SqlDatabase {
  private static final String CONSTRAINT_NOT_FOUND = "90057";
  private static final AtomicLong NAMES = new AtomicLong();

  private final String url =
      "jdbc:h2:mem:simulation%d;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;NON_KEYWORDS=KEY,VALUE;DEFAULT_NULL_ORDERING=HIGH;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE"
          .formatted(NAMES.incrementAndGet());
  private final Map<Connection, Host> owners = new LinkedHashMap<>();

  SqlDatabase(List<String> scripts) {
    try {
      DriverManager.getDriver(url);
    } catch (SQLException absent) {
      throw new IllegalStateException(
          "sqlDatabase(...) needs H2: add com.h2database:h2 as a test dependency", absent);
    }
    try {
      execute("CREATE DOMAIN jsonb AS TEXT; CREATE DOMAIN timestamptz AS TIMESTAMP WITH TIME ZONE");
    } catch (SQLException failed) {
      throw new IllegalStateException(
          "this version of H2 is not supported: use 2.2 or later", failed);
    }
    scripts.forEach(this::runScript);
  }

  private void runScript(String script) {
    String statement = "";
    String resource = script.replaceFirst("^/", "");
    try (var in = Thread.currentThread().getContextClassLoader().getResourceAsStream(resource);
        var connection = PostgresConnection.of(open(), (sql, failure) -> {});
        var executor = connection.createStatement()) {
      if (in == null) {
        throw new FileNotFoundException("there is no such resource");
      }
      for (String next : PostgresSql.statements(new String(in.readAllBytes(), UTF_8))) {
        statement = " at '" + next + "'";
        executeInScript(executor, next);
      }
    } catch (SQLException | IOException failed) {
      close();
      throw new IllegalArgumentException(
          "the script '%s' failed%s: name a resource on the class path, with SQL that H2 accepts in PostgreSQL mode. Cause: %s"
              .formatted(script, statement, failed.getMessage()),
          failed);
    }
  }

  private static void executeInScript(Statement executor, String sql) throws SQLException {
    try {
      executor.execute(sql);
    } catch (SQLException failed) {
      if (!CONSTRAINT_NOT_FOUND.equals(failed.getSQLState())) {
        throw failed;
      }
      for (String constraint : PostgresSql.constraintsFor(sql)) {
        executor.execute(constraint);
      }
      executor.execute(sql);
    }
  }

  /** First rolls back the open transactions of crashed nodes, as a server would. */
  Connection connect(Host owner) throws SQLException {
    closeConnections(it -> !it.alive());
    Connection connection = open();
    owners.put(connection, owner);
    return connection;
  }

  void closeConnections(Predicate<Host> ofOwners) {
    try {
      for (Connection open : List.copyOf(owners.keySet())) {
        if (open.isClosed() || ofOwners.test(owners.get(open))) {
          open.close();
          owners.remove(open);
        }
      }
    } catch (SQLException failed) {
      throw new IllegalStateException("a connection to H2 could not be closed", failed);
    }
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

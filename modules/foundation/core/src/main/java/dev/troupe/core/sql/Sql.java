package dev.troupe.core.sql;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Runs single statements. */
@API(status = API.Status.INTERNAL)
public final class Sql {

  /** Statements without a result. */
  public interface Action {
    void run() throws SQLException;
  }

  /** Unlike a {@code finally} block, it does not hide an earlier failure if it fails. */
  public interface Cleanup extends AutoCloseable {
    @Override
    void close() throws SQLException;
  }

  /** Reads the current row. */
  public interface Row<T> {
    T read(ResultSet row) throws SQLException;
  }

  /**
   * SQLSTATEs of connections, read-only mode, permissions, deadlocks, resources, locks, shutdown
   * and I/O.
   */
  private static final Pattern OUTAGE =
      Pattern.compile("08|25006|25P03|28|42501|40|53|55P03|57P|58");

  /** The SQLSTATE of an unknown cursor, with which {@link #withoutEnding} fails. */
  public static final String ENDED_TRANSACTION = "34000";

  private Sql() {}

  /**
   * Runs the application's statements on PostgreSQL, and fails if they end the transaction or
   * swallow an error. A commit evaluates the held cursor, whose query fails. After a rollback,
   * there is no cursor to close.
   */
  public static void withoutEnding(Connection connection, Action statements) throws SQLException {
    String name = "these statements must not commit or roll back";
    run(
        connection,
        "DECLARE \"%s\" CURSOR WITH HOLD FOR SELECT cursor_to_xml('%<s.', 1, true, true, '')"
            .formatted(name));
    statements.run();
    run(connection, "CLOSE " + quoted(connection, name));
  }

  /** Limits the wait for each reply of the server, unless the connection has a lower limit. */
  public static Cleanup limitNetworkWait(Connection connection, Duration time) throws SQLException {
    try {
      int former = connection.getNetworkTimeout();
      connection.setNetworkTimeout(
          Runnable::run, former == 0 ? millis(time) : Math.min(former, millis(time)));
      return () -> connection.setNetworkTimeout(Runnable::run, former);
    } catch (SQLFeatureNotSupportedException | UnsupportedOperationException optional) {
      return () -> {};
    }
  }

  static int millis(Duration time) {
    return Math.clamp(time.toMillis(), 1, Integer.MAX_VALUE);
  }

  /**
   * Like {@link #run}, in a transaction of the application, whose settings stay as they are.
   *
   * @param timeout rounded up to seconds. A silent server is awaited twice as long
   */
  public static int runWithin(Duration timeout, Connection connection, String sql, Object... values)
      throws SQLException {
    int seconds = Math.ceilDiv(millis(timeout), 1_000);
    Cleanup network = limitNetworkWait(connection, Duration.ofSeconds(2L * seconds));
    try (network;
        var statement = connection.prepareStatement(sql)) {
      int former = statement.getQueryTimeout();
      Cleanup restore = () -> statement.setQueryTimeout(former); // H2 sets it for the session.
      try (restore) {
        statement.setQueryTimeout(former == 0 ? seconds : Math.min(former, seconds));
        return bound(statement, values).executeUpdate();
      }
    }
  }

  /**
   * Makes PostgreSQL end the current transaction and free its locks if this node is silent for so
   * long.
   */
  public static void limitIdleTime(Connection connection, Duration time) throws SQLException {
    if (isPostgres(connection)) {
      run(connection, "SET LOCAL idle_in_transaction_session_timeout = " + time.toMillis());
    }
  }

  public static boolean isPostgres(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
  }

  /**
   * Returns whether a failure is the database's, rather than that of the statement or its values.
   */
  public static boolean isOutage(Throwable failure) {
    return causes(failure)
        .anyMatch(
            it ->
                it instanceof SQLTransientException
                    || it instanceof SQLRecoverableException
                    || it instanceof SQLNonTransientConnectionException
                    || (it instanceof SQLException sql
                        && OUTAGE.matcher("" + sql.getSQLState()).lookingAt()));
  }

  /** Returns whether a transaction has failed because of a concurrent one. */
  public static boolean isConflict(Throwable failure) {
    return causes(failure)
        .anyMatch(
            it -> it instanceof SQLException e && String.valueOf(e.getSQLState()).startsWith("40"));
  }

  public static boolean isCancellation(Throwable failure) {
    return failure instanceof SQLException e && "57014".equals(e.getSQLState());
  }

  /** Returns an intercepted connection or statement that can be cast to the driver's interfaces. */
  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  public static <T> T proxy(Class<T> kind, T target, InvocationHandler handler) {
    Class<?> type = target.getClass();
    return kind.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            Stream.concat(
                    Stream.of(kind),
                    Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                        .flatMap(it -> Stream.of(it.getInterfaces())))
                .filter(it -> Modifier.isPublic(it.getModifiers()))
                .distinct()
                .toArray(Class<?>[]::new),
            (self, method, arguments) -> {
              try {
                return method.getName().equals("equals")
                    ? self == arguments[0]
                    : handler.invoke(self, method, arguments);
              } catch (InvocationTargetException e) {
                throw Objects.requireNonNullElse(e.getCause(), e);
              }
            }));
  }

  /** Returns the number of changed rows. */
  public static int run(Connection connection, String sql, Object... values) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      return bound(statement, values).executeUpdate();
    }
  }

  /** Runs any statement, and discards its result. */
  public static void execute(Connection connection, String sql, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      bound(statement, values).execute();
    }
  }

  /** Returns the first column. */
  public static List<String> select(Connection connection, String sql, Object... values)
      throws SQLException {
    return select(connection, row -> row.getString(1), sql, values);
  }

  public static <T> List<T> select(Connection connection, Row<T> row, String sql, Object... values)
      throws SQLException {
    try (var statement = connection.prepareStatement(sql);
        var rows = bound(statement, values).executeQuery()) {
      var found = new ArrayList<T>();
      while (rows.next()) {
        found.add(row.read(rows));
      }
      return found;
    }
  }

  static PreparedStatement bound(PreparedStatement statement, Object... values)
      throws SQLException {
    for (int i = 0; i < values.length; i++) {
      Parameters.bind(statement, i + 1, values[i]);
    }
    return statement;
  }

  public static String quoted(Connection connection, String name) throws SQLException {
    String quote = connection.getMetaData().getIdentifierQuoteString();
    return quote + name.replace(quote, quote + quote) + quote;
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(10);
  }
}

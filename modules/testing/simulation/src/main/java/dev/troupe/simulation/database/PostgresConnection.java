package dev.troupe.simulation.database;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a connection to H2 and its statements, to translate their SQL, report each outcome, and
 * abort transactions as PostgreSQL does.
 */
final class PostgresConnection implements InvocationHandler {
  private static final Pattern TAKES_SQL = Pattern.compile("prepare.*|execute.*|addBatch");

  private static final Pattern ROLLBACK = Pattern.compile("(?i)\\s*+ROLLBACK\\b");

  private final Connection connection;
  private final Object target;
  private final BiConsumer<String, Optional<SQLException>> outcomes;
  private final AtomicBoolean isAborted;
  private String sql;

  private PostgresConnection(
      Connection connection,
      Object target,
      String sql,
      AtomicBoolean isAborted,
      BiConsumer<String, Optional<SQLException>> outcomes) {
    this.connection = connection;
    this.target = target;
    this.sql = sql;
    this.isAborted = isAborted;
    this.outcomes = outcomes;
  }

  /**
   * @param outcomes receives each statement that has run or failed, as the application wrote it
   */
  static Connection of(Connection h2, BiConsumer<String, Optional<SQLException>> outcomes) {
    return new PostgresConnection(h2, h2, "", new AtomicBoolean(), outcomes).as(Connection.class);
  }

  private <T> T as(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, this));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (arguments != null && method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    boolean takesSql = TAKES_SQL.matcher(method.getName()).matches();
    if (isAborted.get()) {
      continueAborted(method.getName(), arguments == null ? sql : arguments[0]);
    }
    if (method.getName().equals("getConnection")) {
      return new PostgresConnection(connection, connection, "", isAborted, outcomes)
          .as(Connection.class);
    }
    try {
      if (takesSql && arguments != null && arguments[0] instanceof String given) {
        sql = given;
        arguments[0] = PostgresSql.translate(given, new H2Columns(connection));
      }
      Object result = call(method, arguments);
      if (method.getName().startsWith("execute")) {
        outcomes.accept(sql, Optional.empty());
      }
      return result != null && Statement.class.isAssignableFrom(method.getReturnType())
          ? new PostgresConnection(connection, result, sql, isAborted, outcomes)
              .as(method.getReturnType())
          : result;
    } catch (SQLException failure) {
      if (takesSql) {
        outcomes.accept(sql, Optional.of(failure));
        isAborted.set(!connection.isClosed() && !connection.getAutoCommit());
      }
      throw failure;
    }
  }

  /** After a failed statement, PostgreSQL runs no other until a rollback, and commits nothing. */
  private void continueAborted(String method, @Nullable Object argument) throws SQLException {
    boolean executes = method.startsWith("execute");
    if (method.equals("rollback")
        || (executes && ROLLBACK.matcher(String.valueOf(argument)).lookingAt())) {
      isAborted.set(false);
    } else if (method.equals("commit")
        || (method.equals("setAutoCommit") && Boolean.TRUE.equals(argument))) {
      isAborted.set(false);
      connection.rollback();
    } else if (executes) {
      throw new SQLException("an earlier statement has aborted this transaction", "25P02");
    }
  }

  private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException wrapped) {
      throw wrapped.getCause();
    }
  }
}

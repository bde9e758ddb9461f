package dev.troupe.transactions.cqrs;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/** A database in memory that outlives its node, which crashes before a chosen commit. */
final class FragileDatabase implements AutoCloseable {

  private final JdbcDataSource real = new JdbcDataSource();
  private final Runnable crash;
  private int incarnation;

  /** The number of the commit, from 1; 0: none. */
  int crashAt;

  int commits;

  /** While set, no connection can be opened. */
  boolean isUnavailable;

  FragileDatabase(String name, Runnable crash) {
    this.crash = crash;
    real.setURL("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");
  }

  DataSource fromOutside() {
    return real;
  }

  /** Opens a connection that is not affected by faults. */
  Connection connect() throws SQLException {
    return real.getConnection();
  }

  /** Returns the data source for the node's next incarnation. */
  DataSource forNextIncarnation() {
    int mine = ++incarnation;
    return proxy(DataSource.class, real, mine);
  }

  private <T> T proxy(Class<T> type, Object target, int mine) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              if (isUnavailable && method.getName().equals("getConnection")) {
                throw new SQLException("the database is unavailable");
              }
              if (incarnation == mine
                  && method.getName().equals("commit")
                  && ++commits == crashAt) {
                incarnation++;
                crash.run();
              }
              if (incarnation != mine && !method.getName().equals("close")) {
                throw new SQLException("the node has crashed");
              }
              Object result;
              try {
                result = method.invoke(target, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
              return switch (result) {
                case Connection connection -> proxy(Connection.class, connection, mine);
                case PreparedStatement statement -> proxy(PreparedStatement.class, statement, mine);
                case Statement statement -> proxy(Statement.class, statement, mine);
                case null, default -> result;
              };
            }));
  }

  @Override
  public void close() throws SQLException {
    try (var connection = connect();
        var statement = connection.createStatement()) {
      statement.execute("SHUTDOWN");
    }
  }
}

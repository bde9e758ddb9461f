package dev.troupe.core.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * A statement of the application, whose parameters Troupe binds. Thread-safe.
 *
 * <p>H2 converts a string or a number to the type of its column, such as a UUID. PostgreSQL does so
 * only for an untyped parameter, which it rejects elsewhere, as in {@code ? IS NULL}. So parameters
 * are untyped only if the statement is invalid otherwise.
 */
@API(status = API.Status.INTERNAL)
public final class UserStatement {
  /** The SQLSTATEs of a datatype mismatch, and of an undefined operator. */
  private static final List<String> WRONG_TYPE = List.of("42804", "42883");

  private final String sql;

  /** By the classes of the parameters, so that the server is asked once. */
  private final Map<String, Boolean> typesFit = new ConcurrentSkipListMap<>();

  public UserStatement(String sql) {
    this.sql = sql;
  }

  /** Runs the statement in the current transaction. */
  public void execute(Connection connection, List<?> values) throws SQLException {
    boolean isTyped =
        values.isEmpty() || !Sql.isPostgres(connection) || typesFit(connection, values);
    Sql.execute(
        connection,
        sql,
        values.stream()
            .map(it -> isTyped || !isScalar(it) ? it : new Parameters.Untyped(it.toString()))
            .toArray());
  }

  private static boolean isScalar(Object value) {
    return value instanceof String || value instanceof Number || value instanceof UUID;
  }

  private boolean typesFit(Connection connection, List<?> values) throws SQLException {
    String types =
        values.stream()
            .map(it -> it == null ? "" : it.getClass().getName())
            .collect(Collectors.joining(","));
    Boolean fit = typesFit.get(types);
    if (fit == null) {
      fit = canDescribe(connection, values);
      typesFit.put(types, fit);
    }
    return fit;
  }

  private boolean canDescribe(Connection connection, List<?> values) throws SQLException {
    var before = connection.setSavepoint();
    try (var statement = connection.prepareStatement(sql)) {
      // Binding would consume a stream.
      var sample = values.stream().map(it -> it instanceof AutoCloseable ? null : it);
      Sql.bound(statement, sample.toArray()).getParameterMetaData();
      connection.releaseSavepoint(before);
      return true;
    } catch (SQLException e) {
      if (Sql.isOutage(e) || Sql.isCancellation(e)) {
        throw e;
      }
      connection.rollback(before);
      return !WRONG_TYPE.contains(String.valueOf(e.getSQLState()));
    }
  }
}

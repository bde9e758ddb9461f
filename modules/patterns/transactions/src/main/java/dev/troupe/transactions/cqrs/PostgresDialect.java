package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Avoids session state, which a pooler in transaction mode would pass on to other clients. */
record PostgresDialect(Connection connection) implements Dialect {

  private static final String NOT_ALLOWED_IN_TRANSACTION = "25001";

  private static final String EXTENSION_SCHEMAS =
      """
      SELECT n.oid FROM pg_namespace n WHERE nspname = ANY (current_schemas(false))
      AND n.oid IN (SELECT extnamespace FROM pg_extension)
      ORDER BY array_position(current_schemas(false), nspname)""";

  /** The search path ends with the transaction, so it is set again for the next one. */
  @Override
  public Connection pinned(String schema, Sql.Action begin) {
    Sql.Action reenter =
        () -> {
          begin.run();
          enter(schema);
        };
    return intercepted(
        () -> {
          connection.commit();
          reenter.run();
        },
        () -> {
          connection.rollback();
          reenter.run();
        });
  }

  /** The cast fails for a missing schema, which the search path would silently skip. */
  @Override
  public void enter(String schema) throws SQLException {
    String path =
        "SELECT array_to_string(?::text::regnamespace || ARRAY(%s)::regnamespace[], ', ')";
    setPath(Sql.select(connection, path.formatted(EXTENSION_SCHEMAS), schema).getFirst());
  }

  /** Unlike {@code set_config}, this makes the driver discard plans for another generation. */
  private void setPath(String path) throws SQLException {
    Sql.run(connection, "SET LOCAL search_path TO " + path);
  }

  /**
   * While the new schema is empty, {@code DROP TABLE IF EXISTS sales} finds any table of that name
   * next to an extension. Such an attempt is rolled back, and repeated without the extensions.
   */
  @Override
  public void create(String schema, Projection projection, Sql.Action restart) throws SQLException {
    var visible =
        Sql.select(
            connection,
            "SELECT objid FROM pg_depend WHERE refclassid = 'pg_namespace'::regclass AND refobjid IN (%s)"
                .formatted(EXTENSION_SCHEMAS));
    enter(schema);
    try {
      createAtomically(projection);
      requireUnchanged(visible);
    } catch (SQLException | RuntimeException failure) {
      try {
        createWithoutExtensions(schema, projection, restart);
      } catch (SQLException | RuntimeException withoutExtensions) {
        failure.addSuppressed(withoutExtensions);
        throw failure;
      }
    }
  }

  private void createAtomically(Projection projection) throws SQLException {
    Sql.Action rollback =
        () -> {
          throw new SQLException("Projection.create must not roll back", Sql.ENDED_TRANSACTION);
        };
    Sql.withoutEnding(connection, () -> projection.create(intercepted(() -> {}, rollback)));
  }

  private void createWithoutExtensions(String schema, Projection projection, Sql.Action restart)
      throws SQLException {
    restart.run();
    setPath(schema);
    try {
      createAtomically(projection);
    } catch (SQLException | RuntimeException failure) {
      if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
          .noneMatch(PostgresDialect::needsOwnTransactions)) {
        throw failure;
      }
      restart.run();
      createInSession(schema, projection);
    }
  }

  private static boolean needsOwnTransactions(Throwable failure) {
    return failure instanceof SQLException e
        && (NOT_ALLOWED_IN_TRANSACTION.equals(e.getSQLState())
            || Sql.ENDED_TRANSACTION.equals(e.getSQLState()));
  }

  /** Only the session's search path lasts for several transactions. */
  private void createInSession(String schema, Projection projection) throws SQLException {
    String before = Sql.select(connection, "SHOW search_path").getFirst();
    Sql.run(connection, "SET search_path TO " + schema);
    connection.commit();
    try {
      projection.create(connection);
      connection.commit();
    } finally {
      connection.setAutoCommit(false);
      connection.rollback();
      Sql.select(connection, "SELECT set_config('search_path', ?, false)", before);
      connection.commit();
    }
  }

  private void requireUnchanged(List<String> objectIds) throws SQLException {
    var changed =
        Sql.select(
            connection,
            """
        SELECT coalesce(relation, objid) FROM pg_locks WHERE pid = pg_backend_pid()
        AND locktype IN ('relation', 'object') AND mode NOT IN ('AccessShareLock', 'RowShareLock')""");
    if (changed.stream().anyMatch(objectIds::contains)) {
      throw new SQLException(
          "Projection.create changed an object outside the view's schema, and was rolled back. Remove statements such as DROP TABLE IF EXISTS: the schema is always new");
    }
  }

  /** Returns a connection that never auto-commits. */
  private Connection intercepted(Sql.Action commit, Sql.Action rollback) {
    return Sql.proxy(
        Connection.class,
        connection,
        (self, method, arguments) -> {
          String name = method.getName();
          if (name.equals("commit")) {
            commit.run();
          } else if (name.equals("rollback") && arguments == null) {
            rollback.run();

          } else if (!name.equals("setAutoCommit")) {
            return method.invoke(connection, arguments);
          }
          return null;
        });
  }

  /** Every type of dependency but "normal" makes an object a part of the one it refers to. */
  @Override
  public List<String> dependents(String schema) throws SQLException {
    return Sql.select(
        connection,
        """
        WITH RECURSIVE part (class, id) AS (
          SELECT tableoid, oid FROM pg_namespace WHERE nspname = ?
          UNION SELECT classid, objid FROM pg_depend JOIN part ON (refclassid, refobjid) = (class, id)
          WHERE deptype <> 'n' OR class = 'pg_namespace'::regclass)
        SELECT DISTINCT pg_describe_object(classid, objid, objsubid) FROM pg_depend
        WHERE (refclassid, refobjid) IN (TABLE part) AND (classid, objid) NOT IN (TABLE part)""",
        schema);
  }

  @Override
  public void end() throws SQLException {
    connection.rollback();
  }
}

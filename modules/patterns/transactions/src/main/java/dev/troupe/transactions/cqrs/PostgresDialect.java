package dev.troupe.transactions.cqrs;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Changes no session state, which a pooler in transaction mode would pass on to other clients. */
record PostgresDialect(Connection connection) implements Dialect {

  private static final String EXTENSION_SCHEMAS =
      """
      SELECT n.oid FROM pg_namespace n WHERE nspname = ANY (current_schemas(false))
      AND n.oid IN (SELECT extnamespace FROM pg_extension)
      ORDER BY array_position(current_schemas(false), nspname)""";

  @Override
  public void begin(int isolation) throws SQLException {
    connection.setAutoCommit(false);
    Sql.run(
        connection,
        "SET TRANSACTION ISOLATION LEVEL "
            + (isolation == Connection.TRANSACTION_SERIALIZABLE
                ? "SERIALIZABLE"
                : "READ COMMITTED"));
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
  public void create(String schema, Projection projection) throws SQLException {
    var visible =
        Sql.select(
            connection,
            "SELECT objid FROM pg_depend WHERE refclassid = 'pg_namespace'::regclass AND refobjid IN (%s)"
                .formatted(EXTENSION_SCHEMAS));
    enter(schema);
    var empty = connection.setSavepoint();
    try {
      projection.create(withoutCommits());
      requireUnchanged(visible);
    } catch (SQLException | RuntimeException failure) {
      if (visible.isEmpty()) {
        throw failure;
      }
      try {
        connection.rollback(empty);
        setPath(schema);
        projection.create(withoutCommits());
      } catch (SQLException | RuntimeException withoutExtensions) {
        failure.addSuppressed(withoutExtensions);
        throw failure;
      }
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

  /** The search path ends with the transaction, so later statements would run in another schema. */
  private Connection withoutCommits() {
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Connection.class},
            (self, method, arguments) -> {
              if (method.getName().equals("rollback") && arguments == null) {
                throw new SQLException("Projection.create must not roll back: use a savepoint");
              }
              try {
                return List.of("commit", "setAutoCommit").contains(method.getName())
                    ? null
                    : method.invoke(connection, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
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

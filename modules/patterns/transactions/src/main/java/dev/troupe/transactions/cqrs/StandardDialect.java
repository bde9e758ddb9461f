package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Uses JDBC's session settings and the standard information schema. */
record StandardDialect(Connection connection, String defaultSchema, int defaultIsolation)
    implements Dialect {

  @Override
  public void enter(String schema) throws SQLException {
    connection.setSchema(schema);
  }

  @Override
  public Connection pinned(String schema, Sql.Action begin) {
    return connection;
  }

  @Override
  public void create(String schema, Projection projection, Sql.Action restart) throws SQLException {
    enter(schema);
    projection.create(connection);
  }

  /** H2 has no {@code VIEW_TABLE_USAGE}, but it qualifies every name in a view's definition. */
  @Override
  public List<String> dependents(String schema) throws SQLException {
    return Sql.select(
        connection,
        """
        SELECT TABLE_SCHEMA || '.' || TABLE_NAME FROM INFORMATION_SCHEMA.VIEWS
        WHERE TABLE_SCHEMA <> ? AND POSITION(? IN VIEW_DEFINITION) > 0
        UNION SELECT CONSTRAINT_SCHEMA || '.' || CONSTRAINT_NAME
        FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS
        WHERE UNIQUE_CONSTRAINT_SCHEMA = ? AND CONSTRAINT_SCHEMA <> UNIQUE_CONSTRAINT_SCHEMA""",
        schema,
        Sql.quoted(connection, schema) + ".",
        schema);
  }

  @Override
  public void end() throws SQLException {
    connection.rollback();
    connection.setAutoCommit(true);
    if (!defaultSchema.equals(connection.getSchema())) {
      connection.setSchema(defaultSchema);
    }
    connection.setTransactionIsolation(defaultIsolation);
  }
}

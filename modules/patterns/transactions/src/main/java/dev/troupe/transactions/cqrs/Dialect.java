package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;

/** What differs between databases, for one transaction. */
sealed interface Dialect permits StandardDialect, PostgresDialect {

  /**
   * @throws SQLFeatureNotSupportedException if views cannot work in its database
   */
  static Dialect of(Connection connection) throws SQLException {
    var database = connection.getMetaData();
    String product = database.getDatabaseProductName();
    // The drivers of these two can be configured to present databases as schemas.
    if (List.of("MariaDB", "MySQL").contains(product)
        || !database.supportsSchemasInTableDefinitions()) {
      throw new SQLFeatureNotSupportedException(
          "views do not support %s, because it has no schemas within a database. Nothing was changed. Use PostgreSQL or H2"
              .formatted(product));
    }
    return product.equals("PostgreSQL")
        ? new PostgresDialect(connection)
        : new StandardDialect(
            connection, connection.getSchema(), connection.getTransactionIsolation());
  }

  /** Makes a schema the default for the rest of the transaction. Fails if it does not exist. */
  void enter(String schema) throws SQLException;

  /** Returns a connection that stays in the entered schema after a commit or rollback. */
  Connection pinned(String schema, Sql.Action begin);

  /**
   * Creates the tables of a projection in a new schema.
   *
   * @param restart rolls back, and creates the schema again
   */
  void create(String schema, Projection projection, Sql.Action restart) throws SQLException;

  /** Returns the objects in other schemas that would be dropped together with this one. */
  List<String> dependents(String schema) throws SQLException;

  /** Rolls back what is not committed, and restores the schema and the isolation level. */
  void end() throws SQLException;
}

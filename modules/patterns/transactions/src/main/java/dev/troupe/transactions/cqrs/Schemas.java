package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and drops the schemas of one application's generations. Their names are global to the
 * database, so each has a table {@code troupe_owner} that names its {@code troupe_views}. Earlier
 * releases do not write that mark: their schemas belong to the only application that lists them.
 *
 * @param views the qualified name of this application's {@code troupe_views}
 */
record Schemas(Connection connection, String views) {

  private static final Logger LOG = LoggerFactory.getLogger(Schemas.class);
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  /**
   * Creates the schema of a generation that is not listed yet. Where DDL is not transactional, a
   * failed attempt leaves a schema behind. If it is marked, it is replaced. Otherwise it is empty,
   * and stays, because it could be another application's.
   *
   * @return false if the name is taken
   */
  boolean claim(Generation it) throws SQLException {
    if (exists(it) && !(mark(it).contains(views) && drop(it))) {
      return false;
    }
    Sql.run(connection, "CREATE SCHEMA " + name(it));
    Sql.run(
        connection,
        "CREATE TABLE %s.troupe_owner (listed_in) AS (VALUES ('%s')) WITH DATA"
            .formatted(name(it), views.replace("'", "''")));
    return true;
  }

  /** Drops a schema unless others use it, and returns whether it did. */
  boolean drop(Generation it) throws SQLException {
    var users = otherOwners(it);
    users.addAll(Dialect.of(connection).dependents(it.schema()));
    if (users.isEmpty()) {
      Sql.run(connection, "DROP SCHEMA IF EXISTS %s CASCADE".formatted(name(it)));
    } else {
      LOG.warn(
          "the view {} no longer uses the schema {}, but does not drop it, because {} refer to it. Drop it when nothing needs it",
          it.view(),
          it.schema(),
          users);
    }
    return users.isEmpty();
  }

  /** Fails if another application owns or shares the schema of a listed generation. */
  void requireOwned(Generation it) throws SQLException {
    var others = otherOwners(it);
    if (!others.isEmpty()) {
      throw new SQLException(
          "the schema %s is claimed by %s, so the view in %s does not update it, and may return another application's rows. Run 'troupe view rebuild --reset' or call ReadModel.reset to rebuild it in a schema of its own"
              .formatted(it.schema(), others, views));
    }
  }

  private List<String> otherOwners(Generation it) throws SQLException {
    var owners = new ArrayList<>(mark(it));
    if (owners.isEmpty()) {
      for (String table : tables("troupe_views")) {
        String listing = "SELECT name FROM %s WHERE name = ? AND number = ?".formatted(table);
        if (!selectIfPermitted(listing, it.view(), it.number()).orElse(List.of()).isEmpty()) {
          owners.add(table);
        }
      }
    }
    owners.remove(views);
    return owners;
  }

  private List<String> mark(Generation it) throws SQLException {
    String table = name(it) + ".troupe_owner";
    return hasTable(it, "troupe_owner")
        ? selectIfPermitted("SELECT listed_in FROM " + table)
            .orElse(List.of("another database user"))
        : List.of();
  }

  private Optional<List<String>> selectIfPermitted(String sql, Object... values)
      throws SQLException {
    var before = connection.setSavepoint();
    try {
      return Optional.of(Sql.select(connection, sql, values));
    } catch (SQLException failure) {
      if (!INSUFFICIENT_PRIVILEGE.equals(failure.getSQLState())) {
        throw failure;
      }
      connection.rollback(before);
      return Optional.empty();
    }
  }

  /** Returns the qualified names of the tables with this name in all schemas. */
  private List<String> tables(String name) throws SQLException {
    var database = connection.getMetaData();
    String stored = database.storesUpperCaseIdentifiers() ? name.toUpperCase(Locale.ROOT) : name;
    var found = new ArrayList<String>();
    try (var rows =
        database.getTables(null, null, pattern(stored), new String[] {"TABLE", "BASE TABLE"})) {
      while (rows.next()) {
        found.add(Sql.quoted(connection, rows.getString("TABLE_SCHEM")) + "." + name);
      }
    }
    return found;
  }

  boolean hasTable(Generation it, String table) throws SQLException {
    return tables(table).contains(name(it) + "." + table);
  }

  private boolean exists(Generation it) throws SQLException {
    try (var rows = connection.getMetaData().getSchemas(null, pattern(it.schema()))) {
      return rows.next();
    }
  }

  private String pattern(String name) throws SQLException {
    return name.replace("_", connection.getMetaData().getSearchStringEscape() + "_");
  }

  private String name(Generation it) throws SQLException {
    return Sql.quoted(connection, it.schema());
  }
}

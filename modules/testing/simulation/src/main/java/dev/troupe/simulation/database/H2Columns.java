package dev.troupe.simulation.database;

import dev.troupe.simulation.database.PostgresSql.Column;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the description of a query's columns from H2. */
record H2Columns(Connection connection) implements PostgresSql.Columns {
  @Override
  public List<Column> of(String query) throws SQLException {
    try (var statement = connection.prepareStatement(query)) {
      var description = statement.getMetaData();
      var columns = new ArrayList<Column>();
      for (int i = 1; i <= description.getColumnCount(); i++) {
        // Without their sizes, these types would round or cut a value.
        String type =
            description
                .getColumnTypeName(i)
                .replaceFirst("^(NUMERIC|DECIMAL)", "DECFLOAT")
                .replaceFirst("^(CHARACTER|BINARY)$", "$1 VARYING");
        columns.add(new Column('"' + description.getColumnName(i) + '"', type));
      }
      return columns;
    }
  }

  @Override
  public boolean areUnique(String query) throws SQLException {
    try (var statement = connection.prepareStatement(query)) {
      var description = statement.getMetaData();
      var wanted = new TreeSet<String>();
      for (int i = 1; i <= description.getColumnCount(); i++) {
        wanted.add(description.getColumnName(i));
      }
      var indexes = new TreeMap<String, Set<String>>();
      try (var rows =
          connection
              .getMetaData()
              .getIndexInfo(
                  null, description.getSchemaName(1), description.getTableName(1), true, true)) {
        while (rows.next()) {
          indexes
              .computeIfAbsent(rows.getString("INDEX_NAME"), any -> new TreeSet<>())
              .add(rows.getString("COLUMN_NAME"));
        }
      }
      return indexes.containsValue(wanted);
    }
  }
}

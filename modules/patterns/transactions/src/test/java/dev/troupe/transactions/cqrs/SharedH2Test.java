package dev.troupe.transactions.cqrs;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/** Sharing a database whose DDL is not transactional. */
class SharedH2Test extends SharedDatabaseContract {

  @Override
  DataSource database(String schema) {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:shared-views;DB_CLOSE_DELAY=-1;SCHEMA=" + schema);
    return database;
  }

  @Override
  void clear() throws SQLException {
    execute("public", "DROP ALL OBJECTS");
  }
}

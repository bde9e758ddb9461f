package com.example.guides.calling;

import dev.troupe.transactions.jdbc.SqlInbox;
import java.sql.SQLException;
import javax.sql.DataSource;

record Ledger(DataSource database) {

  private static final SqlInbox INBOX = new SqlInbox("ledger");

  void book(String key, long cents) throws SQLException {
    try (var connection = database.getConnection()) {
      connection.setAutoCommit(false);
      try (var insert = connection.prepareStatement("INSERT INTO ledger VALUES (?)")) {
        if (INBOX.add(connection, key)) { // false if an earlier attempt has committed
          insert.setLong(1, cents);
          insert.executeUpdate();
        }
        connection.commit();
      } catch (SQLException | RuntimeException e) {
        connection.rollback();
        throw e;
      }
    }
  }
}

package com.example.shop;

import java.sql.DriverManager;
import java.sql.SQLException;

/** A mail server that all nodes share, in a database. It drops a mail whose id it has seen. */
record Mailbox(String url) implements Mailer {

  @Override
  public void send(String id, String text) {
    try (var connection = DriverManager.getConnection(url);
        var merge = connection.prepareStatement("MERGE INTO mails VALUES (?, ?)")) {
      merge.setString(1, id);
      merge.setString(2, text);
      merge.execute();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  long count() {
    try (var connection = DriverManager.getConnection(url);
        var query = connection.createStatement();
        var rows = query.executeQuery("SELECT COUNT(*) FROM mails")) {
      rows.next();
      return rows.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}

package com.example.orders;

import com.example.orders.Orders.Order;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.fencing.SqlFence;
import dev.troupe.transactions.jdbc.SqlInbox;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;

/** A table of amounts, which saga steps and a lock holder write with JDBC. */
record Ledger(DataSource database) {
  private static final SqlInbox INBOX = new SqlInbox("ledger");
  private static final SqlFence FENCE = new SqlFence().withMaxPause(Duration.ofSeconds(10));

  void addTo(SagaFlow<Order> flow) {
    flow.step("book", it -> book(it.idempotencyKey(), it.data().cents()))
        .compensatedBy((it, result) -> reverse(it.idempotencyKey(), it.stepId(), it.data()));
  }

  void book(String key, long cents) throws SQLException {
    try (var connection = database.getConnection()) {
      connection.setAutoCommit(false);
      if (INBOX.add(connection, key)) { // false for a retry
        insert(connection, cents);
      }
      connection.commit();
    }
  }

  void reverse(String key, String stepId, Order order) throws SQLException {
    try (var connection = database.getConnection()) {
      connection.setAutoCommit(false);
      // If the step's id is new, the step has not committed. Adding the id ensures it never does.
      if (INBOX.add(connection, key) && !INBOX.add(connection, stepId)) {
        insert(connection, -order.cents());
      }
      connection.commit();
    }
  }

  CompletionStage<Long> payInterest(CoordinationService coordination, long cents) {
    return coordination.callWithLock(
        "interest",
        Duration.ofSeconds(30),
        lock -> {
          try (var connection = database.getConnection()) {
            connection.setAutoCommit(false);
            FENCE.check(connection, "interest", lock.token()); // throws if the token is stale
            insert(connection, cents);
            connection.commit();
            return cents;
          }
        });
  }

  private static void insert(Connection connection, long cents) throws SQLException {
    try (var insert = connection.prepareStatement("INSERT INTO ledger VALUES (?)")) {
      insert.setLong(1, cents);
      insert.executeUpdate();
    }
  }
}

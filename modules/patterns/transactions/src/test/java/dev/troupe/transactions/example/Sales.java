package dev.troupe.transactions.example;

import dev.troupe.transactions.cqrs.Events;
import dev.troupe.transactions.cqrs.Projection;
import dev.troupe.transactions.cqrs.ReadModel;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.query.EventEnvelope;

/** An example of a view: the total purchases of each customer. */
public record Sales(int version) implements Projection {

  @Override
  public String name() {
    return "sales";
  }

  @Override
  public Events events() {
    return Events.tagged("sales");
  }

  @Override
  public void create(Connection connection) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute("CREATE TABLE sales (customer VARCHAR(100) PRIMARY KEY, cents BIGINT)");
    }
  }

  @Override
  public void apply(Connection connection, EventEnvelope event) throws SQLException {
    var sold = (Sold) event.event();
    try (var merge =
        connection.prepareStatement(
            """
            MERGE INTO sales USING (VALUES (?, ?)) AS sold (customer, cents)
            ON sales.customer = sold.customer
            WHEN MATCHED THEN UPDATE SET cents = sales.cents + sold.cents
            WHEN NOT MATCHED THEN INSERT VALUES (sold.customer, sold.cents)""")) {
      merge.setString(1, sold.customer());
      merge.setLong(2, sold.cents());
      merge.execute();
    }
  }

  public static CompletionStage<Long> centsOf(String customer, ReadModel sales) {
    return sales.query(
        (connection, generation) -> {
          try (var select =
              connection.prepareStatement("SELECT SUM(cents) FROM sales WHERE customer = ?")) {
            select.setString(1, customer);
            var row = select.executeQuery();
            row.next();
            return row.getLong(1);
          }
        });
  }
}

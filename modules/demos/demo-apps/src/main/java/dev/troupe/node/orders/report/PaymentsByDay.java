package dev.troupe.node.orders.report;

import dev.troupe.core.node.NodeId;
import dev.troupe.node.orders.report.PaymentsReport.Line;
import dev.troupe.node.orders.report.PaymentsReport.Page;
import dev.troupe.node.orders.report.PaymentsReport.Read;
import dev.troupe.node.orders.service.Service.Entry;
import dev.troupe.node.orders.service.Service.Performed;
import dev.troupe.transactions.cqrs.Events;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.Projection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * The charges and refunds of each customer per day (UTC). A refund counts for the day on which it
 * was made.
 *
 * @param owner the node of the payments service
 */
public record PaymentsByDay(NodeId owner) implements Projection {
  private static final String UPDATE =
      "UPDATE days SET payments = payments + ?, charged = charged + ?, refunds = refunds + ?,"
          + " refunded = refunded + ? WHERE made_on = ? AND customer = ?";
  private static final String INSERT =
      "INSERT INTO days (payments, charged, refunds, refunded, made_on, customer)"
          + " VALUES (?, ?, ?, ?, ?, ?)";

  @Override
  public String name() {
    return "payments_by_day";
  }

  @Override
  public int version() {
    return 1;
  }

  @Override
  public Events events() {
    return Events.of(PersistenceId.of("payments", owner.name()));
  }

  @Override
  public void create(Connection connection) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE days (made_on DATE, customer VARCHAR(256), payments BIGINT, charged BIGINT, \
          refunds BIGINT, refunded BIGINT, PRIMARY KEY (customer, made_on))""");
      statement.execute("CREATE INDEX by_day ON days (made_on, customer)");
    }
  }

  @Override
  public void apply(Connection connection, EventEnvelope event) throws SQLException {
    if (event.event() instanceof Performed performed) {
      add(connection, performed.entry());
    }
  }

  private static void add(Connection connection, Entry entry) throws SQLException {
    String order = entry.step().saga();
    String customer = order.substring(0, Math.max(0, order.lastIndexOf('/')));
    LocalDate day = LocalDate.ofInstant(entry.at(), ZoneOffset.UTC);
    long cents = entry.facts().number("cents");
    int undone = entry.undoes() ? 1 : 0;
    Object[] more = {1 - undone, (1 - undone) * cents, undone, undone * cents, day, customer};
    try (var update = prepare(connection, UPDATE, more);
        var insert = prepare(connection, INSERT, more)) {
      if (update.executeUpdate() == 0) {
        insert.executeUpdate();
      }
    }
  }

  private static PreparedStatement prepare(Connection connection, String sql, Object... values)
      throws SQLException {
    var statement = connection.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  /** Reads a page of the report, oldest day first. */
  public static Page read(Connection connection, Generation generation, Read wanted)
      throws SQLException {
    String which = wanted.customer().isEmpty() ? "? = ''" : "customer = ?";
    long total;
    try (var count =
            prepare(connection, "SELECT COUNT(*) FROM days WHERE " + which, wanted.customer());
        ResultSet rows = count.executeQuery()) {
      rows.next();
      total = rows.getLong(1);
    }
    var lines = new ArrayList<Line>();
    try (var select =
            prepare(
                connection,
                """
                SELECT made_on, customer, payments, charged, refunds, refunded FROM days WHERE %s \
                ORDER BY made_on, customer OFFSET ? ROWS FETCH NEXT ? ROWS ONLY"""
                    .formatted(which),
                wanted.customer(),
                wanted.from() - 1,
                wanted.limit());
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        lines.add(
            new Line(
                rows.getObject(1, LocalDate.class).toString(),
                rows.getString(2),
                rows.getLong(3),
                rows.getLong(4),
                rows.getLong(5),
                rows.getLong(6)));
      }
    }
    return new Page(generation.number(), generation.events(), total, lines);
  }
}

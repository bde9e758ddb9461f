package dev.troupe.node.orders.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.orders.report.PaymentsReport.Line;
import dev.troupe.node.orders.report.PaymentsReport.Page;
import dev.troupe.node.orders.report.PaymentsReport.Read;
import dev.troupe.node.orders.service.Service.Declined;
import dev.troupe.node.orders.service.Service.Entry;
import dev.troupe.node.orders.service.Service.Event;
import dev.troupe.node.orders.service.Service.Performed;
import dev.troupe.node.orders.service.Service.Step;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.Generation.State;
import dev.troupe.transactions.saga.Facts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the payments persisted is what the report shows. */
@Tag("slow")
class PaymentsByDayTest {

  private static final RequestKey KEY = new RequestKey("shard", 1);

  private final PaymentsByDay view = new PaymentsByDay(new NodeId("payments"));
  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    connection = DriverManager.getConnection("jdbc:h2:mem:"); // gone when it is closed
    view.create(connection);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  private void happened(Event event) throws SQLException {
    view.apply(connection, new EventEnvelope(Offset.sequence(1), "payments|it", 1, event, 0L));
  }

  private void paid(String order, long cents, String at, boolean isRefund) throws SQLException {
    var facts = Facts.of("cents", cents);
    var step = new Step(order, "charge");
    String kind = isRefund ? "refunded" : "charged";
    happened(new Performed(KEY, new Entry(1, kind, isRefund, step, facts, Instant.parse(at))));
  }

  private Page read(String customer, long from, int limit) throws SQLException {
    var now = new Generation("it", 2, 1, State.SERVING, "", 7, Offset.sequence(7));
    return PaymentsByDay.read(connection, now, new Read(customer, from, limit, null));
  }

  @Test
  void urlOfItsDatabaseMayHaveUserAndPassword() throws SQLException {
    var config =
        ConfigFactory.parseString(
            "troupe.payments.database = \"jdbc:h2:mem:report;USER=ada;PASSWORD=secret\"");
    try (var opened = PaymentsReport.database(config).orElseThrow().getConnection()) {
      assertThat(opened.getMetaData().getUserName()).isEqualTo("ADA");
    }
  }

  @Test
  void eachPaymentCountsForItsOwnDay() throws SQLException {
    paid("ada/1", 100, "2026-12-24T23:59:59Z", false);
    paid("ada/2", 20, "2026-12-24T08:00:00Z", false);
    paid("ada/2", 20, "2026-12-25T00:00:00Z", true);
    paid("bob/1", 3, "2026-12-24T08:00:00Z", false);
    happened(new Declined(KEY, new Step("ada/3", "charge"), "card declined", Instant.EPOCH));
    var all = read("", 1, 10);
    assertThat(all.lines())
        .containsExactly(
            new Line("2026-12-24", "ada", 2, 120, 0, 0),
            new Line("2026-12-24", "bob", 1, 3, 0, 0),
            new Line("2026-12-25", "ada", 0, 0, 1, 20));
    assertThat(read("", 2, 1).lines()).containsExactly(all.lines().get(1));
    assertThat(read("ada", 1, 10).total()).isEqualTo(2);
  }

  @Test
  void customerNameIsNotInterpretedAsSql() throws SQLException {
    paid("ada/1", 100, "2026-12-24T08:00:00Z", false);
    assertThat(read("x' OR '1'='1", 1, 10).lines()).isEmpty();
  }

  @Test
  void unknownDatabaseIsRejected() {
    var config =
        ConfigFactory.parseString("troupe.payments.database = \"jdbc:other:x\"")
            .withFallback(ConfigFactory.load());
    assertThatThrownBy(() -> PaymentsReport.database(config))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe.payments.database = \"jdbc:other:x\"")
        .hasMessageContaining("embedded, none, or a URL that begins with jdbc:h2:");
  }
}

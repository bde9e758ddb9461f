package com.example.guides.calling;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.guides.FakeCards;
import com.example.shop.Order;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.jdbc.SqlInbox;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class CallingTest {

  private static final Order ORDER = new Order("o1", "ada", "anvil", 3);

  @Test
  void lostReplyChargesOnce(TroupeTestKit troupe) {
    var cards = new FakeCards();
    var attempts = new AtomicInteger();
    var flow = new SagaFlow<>("order", 1, Order.class);
    flow.step(
            "charge",
            it -> {
              cards.charge(it.idempotencyKey(), it.data().cents());
              if (attempts.incrementAndGet() == 1) {
                throw new IOException("connection reset"); // the reply is lost
              }
            })
        .asPivot();
    var orders = Transactions.get(troupe.system()).sagas(flow);

    troupe.await(orders.start("o1", new Order("o1", "ada", "anvil", 3)));
    troupe.skip(Duration.ofSeconds(5)); // past the backoff

    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    assertThat(attempts).hasValue(2);
    assertThat(cards.effects()).containsExactly("charge 300");
  }

  @Test
  void rejectedRetryParksTheSagaUnlessItIsConclusive(TroupeTestKit troupe) {
    assertThat(afterRejectedRetry(troupe, "plain", new RejectedException("declined")))
        .isEqualTo(SagaStatus.PARKED);
    assertThat(afterRejectedRetry(troupe, "conclusive", RejectedException.conclusive("declined")))
        .isEqualTo(SagaStatus.COMPENSATED);
  }

  private static SagaStatus afterRejectedRetry(
      TroupeTestKit troupe, String name, RejectedException rejection) {
    var attempts = new AtomicInteger();
    var flow = new SagaFlow<>(name, 1, Order.class);
    flow.step(
            "charge",
            it -> {
              throw attempts.incrementAndGet() == 1 ? new IOException("reset") : rejection;
            })
        .reversedBy((it, none) -> {});
    var orders = Transactions.get(troupe.system()).sagas(flow);
    troupe.await(orders.start("o1", ORDER));
    troupe.skip(Duration.ofSeconds(5));
    return troupe.await(orders.find("o1")).orElseThrow().status();
  }

  @Test
  void retriedBookingIsInsertedOnceAndReversed(TroupeTestKit troupe) throws SQLException {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:calling");
    try (var connection = database.getConnection();
        var sql = connection.createStatement()) {
      sql.execute(SqlInbox.CREATE_TABLE);
      sql.execute("CREATE TABLE ledger (cents BIGINT)");
      var ledger = new Ledger(database);
      ledger.book("earlier", 50);
      ledger.book("earlier", 50);
      var flow = new SagaFlow<>("order", 1, Order.class);
      flow.step("book", it -> ledger.book(it.idempotencyKey(), it.data().cents()))
          .reversedBy((it, none) -> ledger.book(it.idempotencyKey(), -it.data().cents()))
          .retried(RetryPolicy.DEFAULT, Duration.ofSeconds(30))
          .withConcurrency(10);
      flow.check("in stock", it -> false);
      var orders = Transactions.get(troupe.system()).sagas(flow);

      troupe.await(orders.start("o1", ORDER));

      troupe.awaitStatus(orders, "o1", SagaStatus.COMPENSATED);
      try (var rows = sql.executeQuery("SELECT COUNT(*), SUM(cents) FROM ledger")) {
        rows.next();
        assertThat(rows.getInt(1)).isEqualTo(3);
        assertThat(rows.getLong(2)).isEqualTo(50);
      }
    }
  }
}

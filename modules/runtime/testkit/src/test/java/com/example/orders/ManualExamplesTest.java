package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.orders.Orders.Order;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.pekko.TroupeLease;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.jdbc.SqlInbox;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the manual's examples of steps, jobs, locks and keys. They share a node, to save time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualExamplesTest {
  private final TroupeTestKit troupe = TroupeTestKit.create();
  private final Office office = new Office(troupe.system());
  private final JdbcDataSource database = new JdbcDataSource();
  private final Ledger ledger = new Ledger(database);
  private Connection connection;

  @BeforeEach
  void createTables() throws SQLException {
    database.setURL("jdbc:h2:mem:manual-examples"); // dropped with its last connection
    connection = database.getConnection();
    execute(SqlInbox.CREATE_TABLE);
    execute("CREATE TABLE ledger (cents BIGINT)");
    execute("CREATE TABLE troupe_fence (resource VARCHAR(200) PRIMARY KEY, token BIGINT NOT NULL)");
    execute("INSERT INTO troupe_fence VALUES ('interest', 0)");
  }

  @AfterEach
  void dropTables() throws SQLException {
    connection.close();
  }

  @AfterAll
  void stop() {
    troupe.close();
  }

  private void execute(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private List<Long> booked() throws SQLException {
    var amounts = new ArrayList<Long>();
    try (var select = connection.createStatement();
        var rows = select.executeQuery("SELECT cents FROM ledger ORDER BY cents DESC")) {
      while (rows.next()) {
        amounts.add(rows.getLong(1));
      }
    }
    return amounts;
  }

  private void eventually(Runnable assertion) {
    var probe = troupe.actors().createTestProbe();
    probe.awaitAssert(
        Duration.ofSeconds(20),
        () -> {
          assertion.run();
          return true;
        });
  }

  @Test
  void failedCallIsRetriedWithTheSameKey() {
    var keys = new CopyOnWriteArrayList<String>();
    Orders.Parcels parcels =
        (key, address) -> {
          keys.add(key);
          if (keys.size() == 1) {
            throw new IOException("connection reset");
          }
        };
    var orders = Orders.sagas(troupe.system(), new AcceptingCards(), parcels);
    troupe.await(orders.start("o1", new Order(900, "London")));
    troupe.skip(Duration.ofSeconds(5)); // past the backoff
    troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
  }

  @Test
  void bookingOfARefusedSagaIsReversed() throws SQLException {
    var flow = new SagaFlow<>("booking", 1, Order.class);
    ledger.addTo(flow);
    flow.check("approved", it -> false);
    var bookings = Transactions.get(troupe.system()).sagas(flow);
    troupe.await(bookings.start("b1", new Order(900, "London")));
    troupe.awaitStatus(bookings, "b1", SagaStatus.COMPENSATED);
    assertThat(booked()).containsExactly(900L, -900L);
  }

  @Test
  void retriesOfABookingAndItsReversalHaveNoEffect() throws SQLException {
    var order = new Order(900, "London");
    for (int attempt = 0; attempt < 2; attempt++) {
      ledger.book("step", 900);
      ledger.reverse("undo", "step", order);
    }
    assertThat(booked()).containsExactly(900L, -900L);
  }

  @Test
  void reversalBlocksABookingThatArrivesLater() throws SQLException {
    var order = new Order(900, "London");
    for (int attempt = 0; attempt < 2; attempt++) {
      ledger.reverse("undo", "step", order);
      ledger.book("step", 900);
    }
    assertThat(booked()).isEmpty();
  }

  @Test
  void parallelStepsOverlapAndARefusalCompensatesTheOther() {
    var bothStarted = new CountDownLatch(2);
    var flights = new Agency(bothStarted, true, new CopyOnWriteArrayList<>());
    var hotels = new Agency(bothStarted, false, new CopyOnWriteArrayList<>());
    var cards = new AcceptingCards();

    var flow = new SagaFlow<>("trip", 1, Order.class);
    var flight =
        flow.step("flight", it -> flights.book(it.idempotencyKey()))
            .reversedBy((it, none) -> flights.cancel(it.stepId()));
    var hotel =
        flow.step("hotel", it -> hotels.book(it.idempotencyKey()))
            .reversedBy((it, none) -> hotels.cancel(it.stepId()));
    flow.together(flight, hotel);
    flow.step("charge", it -> cards.charge(it.idempotencyKey(), it.data().cents())).asPivot();

    var trips = Transactions.get(troupe.system()).sagas(flow);
    troupe.await(trips.start("t1", new Order(900, "London")));
    troupe.awaitStatus(trips, "t1", SagaStatus.COMPENSATED);
    assertThat(flights.cancelled()).hasSize(1);
    assertThat(hotels.cancelled()).isEmpty();
  }

  @Test
  void lockHolderWritesUnlessAHigherTokenHasWritten() throws SQLException {
    var coordination = CoordinationService.get(troupe.system());
    troupe.await(ledger.payInterest(coordination, 5));
    execute("UPDATE troupe_fence SET token = token + 1000000000");
    assertThatThrownBy(() -> troupe.await(ledger.payInterest(coordination, 7)))
        .hasStackTraceContaining("is stale");
    assertThat(booked()).containsExactly(5L);
  }

  @Test
  void holderOfAValidLeaseSendsEveryInvoice() {
    var sent = new CopyOnWriteArrayList<String>();
    assertThat(troupe.await(office.sendAll(List.of("a", "b"), sent::add))).isEqualTo(2);
    assertThat(sent).containsExactly("a", "b");
  }

  @Test
  void numbersRiseAndANameIsClaimedOnce() throws Exception {
    assertThat(troupe.await(office.nextInvoiceNumber())).isEqualTo(1);
    assertThat(troupe.await(office.nextInvoiceNumber())).isEqualTo(2);
    assertThat(office.claim("ada", "c1")).isTrue();
    assertThat(office.claim("ada", "c2")).isFalse();
  }

  @Test
  void watchSeesAChangedFlag() {
    var acceptsOrders = office.acceptsOrders();
    assertThat(acceptsOrders.getAsBoolean()).isFalse();
    var flags = CoordinationService.get(troupe.system()).keys(Boolean.class);
    troupe.await(flags.put("flags/accept-orders", true));
    eventually(() -> assertThat(acceptsOrders.getAsBoolean()).isTrue());
  }

  @Test
  void electedPollerGetsAToken() {
    var tokens = troupe.actors().<Long>createTestProbe();
    var campaign = office.pollOnOneNode(tokens.ref()::tell);
    assertThat(tokens.receiveMessage(Duration.ofSeconds(20))).isPositive();
    campaign.cancel();
  }

  @Test
  void enqueuedJobRuns() {
    var sent = troupe.actors().<Office.Receipt>createTestProbe();
    troupe.await(office.sendReceipt(sent.ref()::tell));
    assertThat(sent.receiveMessage(Duration.ofSeconds(20)).order()).isEqualTo("o1");
  }

  @Test
  void scheduleEnqueuesOneJobPerNight() {
    var days = new CopyOnWriteArrayList<String>();
    office.reportNightly(days::add);
    troupe.skip(Duration.ofHours(26)); // a day has up to 25 hours
    assertThat(days).hasSizeBetween(1, 2).doesNotHaveDuplicates();
  }

  @Test
  void callWithinTheRateLimitIsMade() {
    var calls = new ArrayList<String>();
    Runnable request = () -> calls.add("call");
    eventually(() -> assertThatCode(() -> office.callBank(request)).doesNotThrowAnyException());
    assertThat(calls).containsExactly("call");
  }

  @Test
  void singletonWritesOnlyWhileItHoldsItsLease() {
    CoordinationService.get(troupe.system());
    var tokens = new ArrayList<Long>();
    office.write(tokens::add);
    assertThat(tokens).isEmpty();
    var lease = TroupeLease.ofSingleton(troupe.system(), "reports");
    assertThat(troupe.await(lease.acquire())).isTrue();
    office.write(tokens::add);
    assertThat(tokens).hasSize(1);
  }

  /** Replies only once another agency has been called too. */
  private record Agency(CountDownLatch bothStarted, boolean hasRoom, List<String> cancelled) {
    void book(String key) throws InterruptedException {
      bothStarted.countDown();
      bothStarted.await();
      if (!hasRoom) {
        throw new RejectedException("no room for " + key);
      }
    }

    void cancel(String key) {
      cancelled.add(key);
    }
  }

  private static final class AcceptingCards implements Orders.Cards {
    @Override
    public void charge(String key, long cents) {}

    @Override
    public void refund(String key, long cents) {}
  }
}

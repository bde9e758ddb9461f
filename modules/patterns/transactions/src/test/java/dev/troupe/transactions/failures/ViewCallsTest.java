package dev.troupe.transactions.failures;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.cqrs.ViewBuilder;
import dev.troupe.transactions.failures.Application.Sale;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

/** Events and queries that block in simulated time, with default settings. */
class ViewCallsTest {
  private final JdbcDataSource database = new JdbcDataSource();
  private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
  private final List<String> calls = new ArrayList<>();
  private Connection keepAlive;
  private Application<ReadModel> app;

  @BeforeEach
  void open() throws SQLException {
    database.setURL("jdbc:h2:mem:view-calls");
    keepAlive = database.getConnection();
  }

  @AfterEach
  void close() throws SQLException {
    app.close();
    keepAlive.close();
  }

  /** An item's name says where it blocks: "before" or "after" its first statement. */
  private ViewBuilder view(ActorSystem<?> system) {
    return Transactions.get(system)
        .view("sales")
        .retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(1))
        .create("CREATE TABLE sales (id IDENTITY, item VARCHAR)")
        .on(
            Sale.class,
            "INSERT INTO sales (item) VALUES (?)",
            it -> {
              calls.add(it.item());
              return block(it, "before");
            })
        .on(Sale.class, "SELECT ?", it -> block(it, "after"));
  }

  private List<String> block(Sale sale, String where) {
    if (sale.item().equals(where + " gate")) {
      gate.join();
    } else if (sale.item().startsWith(where)) {
      try {
        Thread.sleep(ofSeconds(Long.parseLong(sale.item().substring(where.length() + 1))));
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
    return List.of(sale.item());
  }

  private void start() {
    app = new Application<>(1, it -> view(it).start(database));
  }

  private void openGate() {
    app.sim.node("n1").call("open", system -> gate.complete(true));
    app.sim.runFor(ofSeconds(5));
  }

  private List<String> rows() throws SQLException {
    return Sql.select(keepAlive, "SELECT item FROM \"sales_1\".sales ORDER BY id");
  }

  @Test
  void blockedEventDelaysOnlyItsEntityAndItsLateSuccessCounts() throws SQLException {
    start();
    app.sell("ada", "a0", "a1", "before gate", "a2");
    app.sell("bob", "b1");
    assertThat(rows()).containsExactly("a0", "a1", "b1");
    app.sim.runFor(ofMinutes(1));
    assertThat(app.ask(ReadModel::status).problem().orElseThrow())
        .startsWith("1-3: event 3 of ada");
    openGate();
    assertThat(rows()).containsExactly("a0", "a1", "b1", "before gate", "a2");
    assertThat(calls).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void eventThatBlocksInItsTransactionIsAppliedOnceBesideTheOthers(int workers)
      throws SQLException {
    app = new Application<>(1, it -> view(it).workers(workers).start(database));
    var sold = new ArrayList<>(List.of("a1", "after 8", "a2"));
    app.sell("ada", List.copyOf(sold));
    for (int i = 0; i < 8; i++) {
      sold.add("b" + i);
      app.sell("bob", List.of("b" + i));
      app.sim.runFor(ofSeconds(4));
      assertThat(rows()).contains("b" + i);
    }
    assertThat(rows())
        .containsExactlyInAnyOrderElementsOf(sold)
        .containsSubsequence("a1", "after 8", "a2");
  }

  @Test
  void slowEventLosesNoUpdateOfARowThatOthersKeepChanging() throws SQLException {
    app =
        new Application<>(
            1,
            it ->
                Transactions.get(it)
                    .view("sales")
                    .create("CREATE TABLE sales AS SELECT 1 id, 0 item")
                    .on(Sale.class, "SET @read = SELECT item FROM sales", sale -> List.of())
                    .on(
                        Sale.class,
                        "UPDATE sales SET item = @read + ?",
                        sale -> List.of(block(sale, "after").size()))
                    .start(database));
    app.sell("ada", "after 4");
    for (int i = 0; i < 25; i++) {
      app.sell("bob", "tea");
    }
    assertThat(rows()).containsExactly("26");
  }

  @Test
  void manyHangingEventsTimeOutWithoutStoppingAGoodOne() throws SQLException {
    start();
    for (int i = 0; i < 50; i++) {
      app.sell("other-" + i, List.of("before 600"));
    }
    app.sell("ada", "after 600");
    app.sell("bob", "tea");
    app.sim.runFor(ofSeconds(5));
    assertThat(rows()).containsExactly("tea");
    app.sim.runFor(ofSeconds(30));
    assertThat(app.<List<DeadLetters.Entry>>ask(it -> it.deadLetterQueue().list(100)))
        .hasSize(51)
        .allMatch(it -> it.attempts() == 1 && it.reason().contains("Timeout"));
  }

  @Test
  void eventThatIsDroppedDuringItsCallHasNoEffect() throws SQLException {
    start();
    app.sell("ada", "before gate", "tea");
    app.sim.runFor(ofSeconds(1));
    assertThat(app.<Boolean>ask(it -> it.deadLetterQueue().drop("1-1"))).isTrue();
    openGate();
    assertThat(rows()).containsExactly("tea");
    assertThat(app.metric("troupe.calls.open")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"before 5", "after 5"})
  void eventWhoseNodeStopsIsAppliedOnce(String item) throws SQLException {
    start();
    app.sell("ada", item, "tea");
    app.deploy(it -> view(it).start(database));
    app.sim.runFor(ofSeconds(15));
    assertThat(rows()).containsExactly(item, "tea");
  }

  @Test
  void mdcNamesEachAttemptOfAFunctionThatReturnsNull() {
    app =
        new Application<>(
            1,
            it ->
                view(it)
                    .retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(2))
                    .on(
                        Sale.class,
                        "SELECT 1",
                        sale -> {
                          calls.add(
                              String.join(
                                  " ",
                                  MDC.get("troupeName"),
                                  MDC.get("troupeItem"),
                                  MDC.get("troupeAttempt")));
                          return null;
                        })
                    .start(database));
    app.sell("ada", "tea");
    app.sim.runFor(ofSeconds(5));
    assertThat(calls)
        .containsExactly("tea", "sales sales_1/ada/1 1", "tea", "sales sales_1/ada/1 2");
    assertThat(app.ask(ReadModel::status).deadLetters()).isOne();
  }

  @Test
  void viewWithATotalOrderWaitsAndReportsThatItIsStalled() throws SQLException {
    app = new Application<>(1, it -> view(it).totalOrder(true).start(database));
    app.sell("ada", "before gate");
    app.sell("bob", "tea");
    app.sim.runFor(ofMinutes(1));
    assertThat(app.ask(ReadModel::status).problem().orElseThrow()).contains("no progress");
    assertThat(app.metric("troupe.view.stalled")).isOne();
    assertThat(app.<Boolean>ask(it -> completedStage(it.isStalled()))).isTrue();
    openGate();
    assertThat(rows()).containsExactly("before gate", "tea").isEqualTo(calls);
    assertThat(app.ask(ReadModel::status).problem()).isEmpty();
    app.sim.runFor(ofMinutes(1));
    assertThat(app.metric("troupe.view.stalled")).isZero();
  }

  @Test
  void blockedQueriesAreLimitedAndDelayNeitherTheWriterNorAnotherView() throws SQLException {
    var other = new ArrayList<ReadModel>();
    app =
        new Application<>(
            1,
            it -> {
              other.add(Transactions.get(it).view("other").start(database));
              return view(it).start(database);
            });
    var replies = new ArrayList<CompletionStage<Boolean>>();
    for (int i = 0; i < 20; i++) {
      app.ask(
          it ->
              completedStage(
                  replies.add(
                      it.query((connection, generation) -> calls.add("query") && gate.join()))));
    }
    app.sell("ada", "tea");
    assertThat(calls).filteredOn("query"::equals).hasSize(8);
    assertThat(rows()).containsExactly("tea");
    assertThat(app.ask(ReadModel::status).lag()).isZero();
    assertThat(app.<String>ask(it -> other.getFirst().query((connection, generation) -> null)))
        .isNull();
    openGate();
    assertThat(replies).allSatisfy(it -> assertThat(it).isCompletedWithValue(true));
  }
}

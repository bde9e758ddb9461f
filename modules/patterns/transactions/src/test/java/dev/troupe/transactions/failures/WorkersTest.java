package dev.troupe.transactions.failures;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.failures.Application.Sale;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.placement.Workers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views and outboxes with several workers, through deploys and crashes. */
@Tag("slow")
@Tag("sweep")
class WorkersTest {
  private static final ReadModel.Query<List<String>> ROWS =
      (connection, it) -> Sql.select(connection, "SELECT item FROM sales ORDER BY id");

  private final JdbcDataSource database = new JdbcDataSource();
  private final List<String> sold = new ArrayList<>();
  private final List<String> handled = new ArrayList<>();
  private final Map<String, Integer> handledBy = new TreeMap<>();
  private boolean isFixed;

  WorkersTest() {
    database.setURL("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
  }

  private String handle(ActorSystem<?> system, Sale sale) {
    if (sale.item().endsWith("bad") && !isFixed) {
      throw new RejectedException("bad item");
    }
    handledBy.merge(Troupe.get(system).node().id().name(), 1, Integer::sum);
    handled.add(sale.item());
    return sale.item();
  }

  private Function<ActorSystem<?>, ReadModel> view(int workers) {
    return system ->
        Transactions.get(system)
            .view("sales")
            .workers(workers)
            .create("CREATE TABLE sales (id SERIAL, item VARCHAR)")
            .on(
                Sale.class,
                "INSERT INTO sales (item) VALUES (?)",
                it -> List.of(handle(system, it)))
            .start(database);
  }

  private Function<ActorSystem<?>, Outbox> outbox(int workers) {
    return system ->
        Transactions.get(system)
            .outbox("sales", Sale.class)
            .workers(workers)
            .forEach(
                (message, sale) ->
                    Patterns.after(
                        ofSeconds(1),
                        system,
                        () -> CompletableFuture.completedStage(handle(system, sale))));
  }

  /** An item begins with a letter for its customer. */
  private void sell(Application<?> app, char customer, String item) {
    sold.add(customer + item);
    app.sell(customer + "-customer", List.of(customer + item));
    app.sim.runFor(Duration.ofNanos(1)); // Simultaneous calls have no order.
  }

  private void sellToAll(Application<?> app, int rounds) {
    for (int i = 0; i < 26 * rounds; i++) {
      sell(app, (char) ('a' + i % 26), "" + sold.size());
    }
  }

  private void assertEachOnceInOrder(List<String> items) {
    Comparator<String> byCustomer = Comparator.comparing(it -> it.charAt(0));
    assertThat(items.stream().sorted(byCustomer).toList())
        .isEqualTo(sold.stream().sorted(byCustomer).toList());
  }

  @Test
  void outboxChangesItsWorkersWithoutLosingOrRepeatingAMessage() {
    try (var app = new Application<>(3, outbox(1))) {
      for (int workers : List.of(6, 2)) {
        sellToAll(app, 40); // a backlog that lasts through the deploy
        app.sim.runFor(ofSeconds(3));
        app.deploy(outbox(workers));
        handledBy.clear();
        sellToAll(app, 1);
        app.sim.eventually(ofMinutes(3), "all messages", () -> handled.size() >= sold.size());

        assertThat(handledBy).hasSize(Math.min(3, workers));
        assertEachOnceInOrder(handled);
      }
    }
  }

  @Test
  void outboxHandleCoversAllWorkersAndALostWorkerLosesNothing() {
    try (var app = new Application<>(3, outbox(3))) {
      for (char customer = 'a'; customer <= 'z'; customer++) {
        sell(app, customer, "bad");
      }
      sellToAll(app, 5);
      app.sim.runFor(ofSeconds(3));
      assertThat(app.ask(Outbox::deadLetters))
          .hasSize(26)
          .allMatch(it -> it.reason().equals("bad item"));

      isFixed = true;
      app.ask(Outbox::retryAll);
      app.sim.runFor(ofSeconds(2)).node("n3").kill();
      app.sim.runFor(ofSeconds(40));

      assertEachOnceInOrder(handled.stream().distinct().toList());
      assertThat(app.ask(Outbox::status).sent()).isEqualTo(sold.size());
    }
  }

  @Test
  void viewChangesItsWorkersWithoutARebuild() {
    try (var app = new Application<>(3, view(1))) {
      for (int workers : List.of(6, 1)) {
        app.deploy(view(workers));
        handledBy.clear();
        sellToAll(app, 10);
        app.sim.runFor(ofSeconds(3));

        assertThat(handledBy).hasSize(Math.min(3, workers));
        assertEachOnceInOrder(app.ask(it -> it.query(ROWS)));
        assertEachOnceInOrder(handled);
      }
    }
  }

  @Test
  void viewWithAnotherNumberOfWorkersResumesInTheMiddleOfABatch() {
    Function<ActorSystem<?>, ReadModel> mixed =
        system -> view(Troupe.get(system).node().id().name().equals("n1") ? 6 : 2).apply(system);
    try (var app = new Application<>(3, mixed)) {
      sellToAll(app, 10);
      app.sim.runFor(ofSeconds(3));
      handledBy.clear();
      app.sim.node("n1").call("rebuild", system -> mixed.apply(system).rebuild());
      app.sim.eventually(ofSeconds(5), "a remote share", () -> handledBy.containsKey("n2"));
      assertThat(handled.size()).isLessThan(2 * sold.size());
      app.sim.node("n1").kill();
      app.sim.node("n1").restart();
      app.sim.runFor(ofMinutes(1));

      assertThat(app.ask(ReadModel::generations)).extracting(Generation::number).containsExactly(2);
      assertEachOnceInOrder(app.ask(it -> it.query(ROWS)));
    }
  }

  @Test
  void viewRebuildsAfterItsDatabaseIsLost() throws SQLException {
    try (var app = new Application<>(1, view(4));
        var connection = database.getConnection()) {
      sellToAll(app, 10);
      app.sim.runFor(ofSeconds(3));
      Sql.run(connection, "DROP ALL OBJECTS");
      sellToAll(app, 1);
      app.sim.runFor(ofSeconds(10));

      assertEachOnceInOrder(app.ask(it -> it.query(ROWS)));
    }
  }

  record Ping(ActorRef<Object> replyTo) implements Workers.Task {}

  @Test
  void nodeWhoseTaskTimesOutGetsNoneForAMinute() {
    Function<ActorSystem<?>, Workers> build =
        system -> {
          String node = Troupe.get(system).node().id().name();
          return new Workers(
              new Placement(system),
              "pings",
              true,
              task ->
                  node.equals("n3") && !isFixed
                      ? new CompletableFuture<>()
                      : CompletableFuture.completedStage(node));
        };
    try (var app = new Application<>(3, build)) {
      assertThat(ping(app)).containsExactlyInAnyOrder("n1", "n2", "timeout");
      assertThat(ping(app)).containsExactlyInAnyOrder("n1", "n2", "n1");

      isFixed = true;
      app.sim.runFor(ofMinutes(1));
      assertThat(ping(app)).containsExactlyInAnyOrder("n1", "n2", "n3");
    }
  }

  private static List<Object> ping(Application<Workers> app) {
    return Stream.of(0, 1, 2)
        .map(
            worker ->
                app.<Object>ask(
                    it ->
                        it.ask(worker, Ping::new, ofSeconds(1))
                            .thenApply(Optional::orElseThrow)
                            .exceptionally(failure -> "timeout")))
        .toList();
  }

  @Test
  void workersAndQueriesDoNotOvertakeAFailedEvent() {
    try (var app = new Application<>(3, view(4))) {
      sell(app, 'a', "bad");
      sellToAll(app, 10);
      app.sim.runFor(ofSeconds(3));
      var blocked = PersistenceId.ofUniqueId("a-customer");
      assertThatThrownBy(() -> app.ask(it -> it.queryAfter(blocked, 2, ROWS)))
          .hasCauseInstanceOf(UnavailableException.class);
      assertThat(
              app.<List<String>>ask(
                  it -> it.queryAfter(PersistenceId.ofUniqueId("b-customer"), 10, ROWS)))
          .hasSize(250);

      isFixed = true;
      assertEachOnceInOrder(
          app.ask(
              it ->
                  it.deadLetterQueue()
                      .retryAll()
                      .thenCompose(count -> it.queryAfter(blocked, Long.MAX_VALUE, ROWS))));
    }
  }
}

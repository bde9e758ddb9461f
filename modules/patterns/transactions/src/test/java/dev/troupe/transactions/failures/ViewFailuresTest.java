package dev.troupe.transactions.failures;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.NotBuiltException;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.cqrs.ViewBuilder;
import dev.troupe.transactions.failures.Application.Sale;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A view of the extension with poison events, unreadable events, outages and deploys. */
@Tag("sweep")
class ViewFailuresTest {

  private static final String INSERT = "INSERT INTO sales (item) VALUES (?)";
  private static final RetryPolicy ONCE = RetryPolicy.DEFAULT.withMaxAttempts(1);

  private final JdbcDataSource database = new JdbcDataSource();
  private Connection keepAlive;
  private Application<ReadModel> app;
  private boolean isFixed;

  @BeforeEach
  void open() throws SQLException {
    database.setURL("jdbc:h2:mem:view-failures");
    keepAlive = database.getConnection();
  }

  @AfterEach
  void close() throws SQLException {
    keepAlive.close();
    app.close();
  }

  private static ViewBuilder view(ActorSystem<?> system, UnaryOperator<String> row) {
    return Transactions.get(system)
        .view("sales")
        .create("CREATE TABLE sales (id IDENTITY, item VARCHAR(10))")
        .on(Sale.class, INSERT, sale -> List.of(row.apply(sale.item())));
  }

  private String row(String item) {
    return switch (isFixed ? "" : item) {
      case "bad" -> throw new RejectedException("no such item");
      case "error" -> throw new NoClassDefFoundError("Item");
      case "long" -> "too long for the column";
      case "deadlock" -> throw new IllegalStateException(new SQLException("deadlock", "40001"));
      default -> item;
    };
  }

  private List<String> rows() {
    return app.ask(
        it ->
            it.query(
                (connection, generation) -> {
                  var items = new ArrayList<String>();
                  try (var rows =
                      connection
                          .createStatement()
                          .executeQuery("SELECT item FROM sales ORDER BY id")) {
                    while (rows.next()) {
                      items.add(rows.getString(1));
                    }
                  }
                  return items;
                }));
  }

  private List<DeadLetters.Entry> dead() {
    return app.ask(it -> it.deadLetterQueue().list(10));
  }

  @Test
  void failingEventHoldsUpOnlyItsEntityUntilItIsRetriedOrSkipped() {
    Function<ActorSystem<?>, ReadModel> build =
        it ->
            view(it, this::row).retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(3)).start(database);
    app = new Application<>(1, build);
    app.sell("ada", "a1", "bad", "a2", "long", "a3");
    app.sell("bob", "error", "b1");
    app.deploy(build);
    app.sell("bob", "b2");
    app.sell("eve", "e1");
    app.sim.runFor(ofSeconds(15));
    assertThat(rows()).containsExactly("a1", "e1");
    assertThat(dead()).extracting(DeadLetters.Entry::attempts).containsExactly(1, 3);
    assertThat(app.metric("troupe.dead.letters")).isEqualTo(2);
    assertThat(app.ask(ReadModel::status).waiting()).isEqualTo(7);
    var first = dead().getFirst();
    assertThat(first.reason()).contains("event 2 of ada", "no such item");
    assertThat(first.payload()).isEqualTo("Sale[item=bad]");

    assertThat(app.<Boolean>ask(it -> it.deadLetterQueue().drop(first.id()))).isTrue();
    assertThat(app.<Boolean>ask(it -> it.deadLetterQueue().drop(first.id()))).isFalse();
    app.sim.runFor(ofSeconds(10));
    assertThat(rows()).containsExactly("a1", "e1", "a2");
    isFixed = true;
    String error = dead().getLast().id();
    app.ask(it -> it.deadLetterQueue().retry(error));
    app.sim.runFor(ofSeconds(2));
    assertThat(app.<Integer>ask(it -> it.deadLetterQueue().retryAll())).isOne();
    app.sim.runFor(ofSeconds(2));
    assertThat(rows()).containsExactly("a1", "e1", "a2", "error", "b1", "b2", "long", "a3");
    assertThat(app.ask(ReadModel::status))
        .isEqualTo(new ReadModel.Status(Duration.ZERO, 0, 0, Optional.empty()));
  }

  @Test
  void rollbackFailsQueriesUntilItsVersionIsRebuilt() {
    app = new Application<>(1, it -> view(it, item -> item + "!").version(2).start(database));
    app.sell("ada", "error");
    app.deploy(it -> view(it, this::row).start(database));
    app.sell("bob", "tea");
    assertThatThrownBy(this::rows).hasCauseInstanceOf(NotBuiltException.class);

    isFixed = true;
    app.sim.runFor(ofSeconds(20));
    assertThat(rows()).containsExactly("tea", "error");
  }

  @Test
  void versionThatFixesTheFirstOfTwoFailuresTakesOver() {
    app = new Application<>(1, it -> view(it, this::row).start(database));
    app.sell("ada", "bad", "error");
    app.deploy(it -> view(it, item -> row(item.replace("bad", "good"))).version(2).start(database));
    assertThat(rows()).containsExactly("good");
  }

  @Test
  void earlierReleaseFindsAnotherVersionOnlyWhileEventsWait() throws SQLException {
    app = new Application<>(1, it -> view(it, this::row).start(database));
    app.sell("ada", "bad");
    app.sell("bob", "tea");
    assertThat(storedVersion()).isNotEqualTo(1);
    assertThat(app.ask(ReadModel::generations)).extracting(Generation::version).containsExactly(1);

    app.ask(it -> it.deadLetterQueue().drop("1-1"));
    app.sim.runFor(ofSeconds(2));
    assertThat(storedVersion()).isOne();
    assertThat(app.ask(ReadModel::generations)).extracting(Generation::version).containsExactly(1);
  }

  private int storedVersion() throws SQLException {
    try (var rows = keepAlive.createStatement().executeQuery("SELECT version FROM troupe_views")) {
      rows.next();
      return rows.getInt(1);
    }
  }

  @Test
  void queryFailsWithTroupesExceptionsWhateverItThrows() {
    app = new Application<>(1, it -> view(it, this::row).start(database));
    Function<String, Throwable> failure =
        item ->
            catchThrowable(() -> app.ask(it -> it.query((connection, generation) -> row(item))))
                .getCause();
    assertThat(failure.apply("deadlock")).isInstanceOf(UnavailableException.class);
    assertThat(failure.apply("error"))
        .isInstanceOf(RejectedException.class)
        .hasCauseInstanceOf(NoClassDefFoundError.class);
    assertThat(failure.apply("bad")).matches(RetryPolicy::isFinal);
  }

  @Test
  void deadLetterSurvivesARebuildAndExpires() {
    app =
        new Application<>(
            1, it -> view(it, this::row).deadLetterRetention(ofSeconds(20)).start(database));
    app.sell("ada", "bad", "tea");
    app.ask(ReadModel::rebuild);
    app.sim.runFor(ofSeconds(15));
    assertThat(dead()).extracting(DeadLetters.Entry::id).containsExactly("2-1");
    app.sim.runFor(ofSeconds(10));
    assertThat(rows()).containsExactly("tea");
  }

  @Test
  void viewWithATotalOrderPausesAndItsLagIncludesUnreadEvents() {
    app = new Application<>(1, it -> view(it, this::row).totalOrder(true).start(database));
    app.sell("ada", "long");
    app.sell("bob", "tea");
    app.sim.runFor(ofSeconds(30));
    assertThat(app.metric("troupe.view.lag.seconds")).isBetween(20.0, 35.0);
    isFixed = true;
    app.sim.runFor(ofSeconds(2));
    assertThat(rows()).containsExactly("long", "tea");
  }

  @Test
  void failuresOfTheDatabaseCostNoAttempt() {
    app = new Application<>(1, it -> view(it, this::row).retryPolicy(ONCE).start(database));
    app.sell("ada", "deadlock");
    database.setURL("jdbc:h2:mem:missing;IFEXISTS=TRUE");
    app.sell("bob", "tea");
    app.sim.runFor(ofSeconds(30));
    assertThatThrownBy(this::rows).hasCauseInstanceOf(UnavailableException.class);
    assertThatThrownBy(() -> app.ask(ReadModel::status))
        .hasCauseInstanceOf(UnavailableException.class);
    assertThat(app.metric("troupe.view.lag.seconds")).isGreaterThan(20);
    database.setURL("jdbc:h2:mem:view-failures");
    isFixed = true;
    app.sim.runFor(ofSeconds(5));
    assertThat(rows()).containsExactlyInAnyOrder("deadlock", "tea");
  }

  @Test
  void invalidQueryIsRejectedAndACancelledOneDoesNotRun() {
    app = new Application<>(1, it -> view(it, this::row).start(database));
    var ran = new ArrayList<Generation>();
    app.ask(
        it ->
            completedStage(
                it.query((connection, generation) -> ran.add(generation))
                    .toCompletableFuture()
                    .cancel(false)));
    assertThatThrownBy(
            () ->
                app.ask(
                    it ->
                        it.query(
                            (connection, generation) ->
                                connection.prepareStatement("SELECT typo"))))
        .cause()
        .isInstanceOf(RejectedException.class)
        .hasCauseInstanceOf(SQLException.class)
        .matches(it -> !RetryPolicy.isFinal(it));
    assertThat(ran).isEmpty();
  }

  @Tag("slow")
  @Test
  void unreadableEventWaitsForAnotherBuild() {
    app = new Application<>(3, it -> view(it, this::row).retryPolicy(ONCE).start(database));
    Application.isOldBuild = true;
    app.sell("ada", "new", "tea");
    app.sell("bob", "jam");
    app.sim.runFor(ofSeconds(10));
    assertThat(app.ask(ReadModel::status).problem().orElseThrow()).contains("unknown item");
    Application.isOldBuild = false;
    app.sim.runFor(ofSeconds(10));
    assertThat(rows()).containsExactly("jam", "new", "tea");
  }

  @Tag("slow")
  @Test
  void oldVersionKeepsUpdatingThroughARollingDeployAndItsRollback() {
    Function<ActorSystem<?>, ReadModel> first = it -> view(it, item -> item).start(database);
    Function<ActorSystem<?>, ReadModel> second =
        it ->
            view(it, item -> row(item) + "!")
                .version(2)
                .older(view(it, item -> item))
                .start(database);
    app = new Application<>(3, first);
    app.sell("ada", "error"); // keeps the second version from taking over
    app.deploy(second);
    app.sell("ada", "tea");
    assertThat(app.ask(ReadModel::generations)).hasSize(2);
    assertThat(rows()).containsExactly("error", "tea");

    app.deploy(first);
    app.sell("ada", "jam");
    assertThat(app.ask(ReadModel::generations)).extracting(Generation::number).containsExactly(1);
    assertThat(rows()).containsExactly("error", "tea", "jam");

    isFixed = true;
    app.deploy(second);
    assertThat(rows()).containsExactly("error!", "tea!", "jam!");
    app.deploy(first);
    assertThat(rows()).containsExactly("error", "tea", "jam");
    assertThat(app.sim.timesReached("view-frozen")).isPositive();
  }

  @Tag("slow")
  @Test
  void poisonEventsAtMostDoubleTheMedianLatency() throws SQLException {
    Duration clean = medianLatency(false);
    close();
    open();
    Duration poisoned = medianLatency(true);
    System.out.println("view: " + clean + " without poison, " + poisoned + " with it");
    assertThat(app.ask(ReadModel::status).waiting()).isEqualTo(1_000);
    assertThat(poisoned).isLessThanOrEqualTo(clean.multipliedBy(2));
  }

  /** SQL takes no simulated time, so this also bounds how often a good event is applied. */
  private Duration medianLatency(boolean hasPoison) {
    var completed = new TreeMap<String, Duration>();
    var calls = new TreeMap<String, Integer>();
    UnaryOperator<String> row =
        item -> {
          if (item.startsWith("bad-")) {
            return row(List.of("bad", "error", "long").get(Math.floorMod(item.hashCode(), 3)));
          }
          completed.put(item, app.sim.time());
          calls.merge(item, 1, Integer::sum);
          return item;
        };
    app = new Application<>(1, it -> view(it, row).start(database));
    Duration median = app.medianLatency(hasPoison, completed);
    app.sim.runFor(ofSeconds(1));
    assertThat(rows()).hasSize(10_000);
    assertThat(calls.values()).allMatch(it -> it <= 2);
    return median;
  }
}

package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.Postgres;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.ds.PGSimpleDataSource;

/** Events that fail or hang, with real threads and PostgreSQL's aborted transactions. */
@Tag("slow")
class PostgresFailuresTest {

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString(
              "troupe.cqrs { apply-timeout = 1s, query-timeout = 2s, database-timeout = 4s, straggler-after = 500ms, dispatcher.thread-pool-executor.fixed-pool-size = 2 }"));
  private final Semaphore hang = new Semaphore(0);
  private final AtomicInteger lateCalls = new AtomicInteger();

  /** Inserts a row for each event, and then fails as the event says. */
  private final class Failing implements Projection {
    private final String name;

    Failing(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public int version() {
      return 1;
    }

    @Override
    public Events events() {
      return Events.tagged("sales");
    }

    @Override
    public RetryPolicy retryPolicy() {
      return RetryPolicy.DEFAULT.withMaxAttempts(1);
    }

    @Override
    public void create(Connection connection) throws SQLException {
      Sql.run(connection, "CREATE TABLE sales (item TEXT UNIQUE DEFERRABLE INITIALLY DEFERRED)");
    }

    @Override
    public void apply(Connection connection, EventEnvelope event) throws SQLException {
      if (event.event().equals("late")) {
        lateCalls.incrementAndGet();
        Callbacks.call(() -> hang.tryAcquire(1, TimeUnit.HOURS), e -> false);
        Thread.currentThread().interrupt();
      }
      Sql.run(connection, "INSERT INTO sales VALUES (?)", event.event());
      switch ((String) event.event()) {
        case "slow statement" -> Sql.select(connection, "SELECT pg_sleep(600)");
        case "disconnect" ->
            Sql.select(connection, "SELECT pg_terminate_backend(pg_backend_pid())");
        case "swallowed" -> Callbacks.call(() -> Sql.run(connection, "typo"), e -> 0);
        case "interruptible" ->
            Callbacks.call(
                () -> hang.tryAcquire(1, TimeUnit.HOURS),
                e -> {
                  throw new IllegalStateException(e);
                });
        case "uninterruptible" -> hang.acquireUninterruptibly();
        default -> {}
      }
    }
  }

  @AfterEach
  void close() {
    hang.release(10);
    kit.shutdownTestKit();
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  private static List<EventEnvelope> events(Generation after, String... entityAndItem) {
    var events = new ArrayList<EventEnvelope>();
    for (String text : entityAndItem) {
      long number = after.events() + events.size() + 1;
      events.add(
          new EventEnvelope(
              Offset.sequence(number), text.split(":")[0], number, text.split(":")[1], 0L));
    }
    return events;
  }

  private View view(String name) {
    var database = new PGSimpleDataSource();
    database.setURL(POSTGRES.url() + "&sslmode=disable");
    return View.of(
        kit.system(),
        Troupe.get(kit.system()).node(),
        kit.system().settings().config(),
        true,
        database,
        new Failing(name));
  }

  @Test
  void eventThatLosesItsConnectionCostsOnlyItself() throws Exception {
    var view = view("lost");
    var empty = view.database().prepare(false).getFirst();
    var writer = new EventWriter(view, empty);
    var written = await(writer.write(empty, events(empty, "a:disconnect", "b:tea")));
    view.database().takeOver(written, Optional.empty());
    retryUntil(writer, written, () -> assertThat(rows(view)).containsExactly("tea"));
  }

  private static List<String> rows(View view) {
    return view.requests()
        .query((connection, it) -> Sql.select(connection, "TABLE sales"))
        .toCompletableFuture()
        .join();
  }

  private static Generation serving(View view) throws SQLException {
    return view.database().takeOver(view.database().prepare(false).getFirst(), Optional.empty());
  }

  private void retryUntil(EventWriter writer, Generation progress, Runnable check) {
    kit.createTestProbe()
        .awaitAssert(
            Duration.ofMinutes(1),
            () -> {
              writer.retry(progress).toCompletableFuture().join();
              check.run();
              return true;
            });
  }

  @Test
  void eventThatSucceedsAfterItsInterruptCountsWhileOthersHang() throws Exception {
    var view = view("late");
    var empty = serving(view);
    var writer = new EventWriter(view, empty);
    var now =
        await(
            writer.write(
                empty, events(empty, "a:late", "b:uninterruptible", "c:uninterruptible", "a:tea")));
    retryUntil(writer, now, () -> assertThat(rows(view)).containsExactly("late", "tea"));
    assertThat(lateCalls).hasValue(1);
  }

  @Test
  void queryIsCancelledAtItsTimeout() throws Exception {
    var view = view("cancelled");
    serving(view);
    var failure = new CompletableFuture<Throwable>();
    var reply =
        view.requests()
            .query(
                (connection, it) ->
                    Callbacks.call(
                        () -> Sql.select(connection, "SELECT pg_sleep(600)").isEmpty(),
                        e -> {
                          failure.complete(e);
                          throw new IllegalStateException(e);
                        }));
    assertThatThrownBy(() -> await(reply)).hasCauseInstanceOf(UnavailableException.class);
    assertThat(await(failure)).isInstanceOf(SQLException.class);
  }

  @Test
  void eachKindOfFailureCostsOnlyItsEvent() throws Exception {
    var view = view("sales");
    var empty = serving(view);
    var writer = new EventWriter(view, empty);
    var deadLetters = new ViewDeadLetters(view);
    ReadModel.Query<List<String>> rows =
        (connection, it) -> Sql.select(connection, "SELECT * FROM sales");

    var first =
        await(
            writer.write(
                empty,
                events(
                    empty,
                    "a:tea",
                    "b:slow statement",
                    "c:interruptible",
                    "d:swallowed",
                    "e:tea",
                    "\0:\0",
                    "a:jam",
                    "b:egg",
                    "b:jam",
                    "b:ham")));
    var last = events(first, "a:oil", "f:uninterruptible", "a:rye");
    var second = await(writer.write(first, last));
    // The call of event 12 is still open, so it has not failed.
    retryUntil(
        writer,
        second,
        () ->
            assertThat(deadLetters.list(10).toCompletableFuture().join())
                .extracting(DeadLetters.Entry::id)
                .containsExactly("1-2", "1-3", "1-4", "1-5", "1-6"));
    assertThat(view.database().read(rows)).containsExactly("tea", "jam", "oil", "rye");

    await(deadLetters.drop("1-2"));
    retryUntil(
        writer,
        second,
        () -> assertThat(deadLetters.list(10).toCompletableFuture().join()).hasSize(5));
    assertThat(view.database().read(rows)).contains("egg").doesNotContain("ham");
    assertThat(await(deadLetters.retryAll())).isEqualTo(5);
    assertThat(
            view.database()
                .<List<Long>>transact(
                    (connection, views) -> new FailedEvents(connection, second).oldest()))
        .containsExactly(0L);

    var hanging = view.runners().sql(() -> hang.tryAcquire(1, TimeUnit.HOURS));
    assertThatThrownBy(() -> await(view.requests().inTime(hanging, UnavailableException::new)))
        .hasCauseInstanceOf(UnavailableException.class);
  }
}

package dev.troupe.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.spring.example.Books;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.jdbc.SqlInbox;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.apache.pekko.japi.function.Effect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

@Tag("slow")
class InboxRollbackTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static ConfigurableApplicationContext context;
  private static Books books;

  @BeforeAll
  static void start(@TempDir Path data) {
    context = BooksApplication.start(data);
    books = context.getBean(Books.class);
  }

  @AfterAll
  static void stop() {
    context.close();
  }

  private static void disconnect() throws IOException {
    throw new IOException("connection reset");
  }

  private static Effect once(Effect trouble) {
    var isFirst = new AtomicBoolean(true);
    return () -> {
      if (isFirst.getAndSet(false)) {
        trouble.apply();
      }
    };
  }

  private static void assertDisconnects(Effect code) {
    assertThatThrownBy(code::apply).isInstanceOf(IOException.class);
  }

  private static SagaStatus run(SagaFlow<String> flow) {
    var sagas = context.getBean(Transactions.class).sagas(flow);
    return sagas.run("key", "data", TIMEOUT).toCompletableFuture().join().status();
  }

  @Test
  void stepThatTimesOutHasItsWholeEffectOnce() {
    var bank = once(() -> new CountDownLatch(1).await());
    var flow = new SagaFlow<>("timeout", 1, String.class);
    flow.step("book", it -> books.transfer("timeout", bank))
        .retried(RetryPolicy.DEFAULT, Duration.ofSeconds(2))
        .asPivot();

    assertThat(run(flow)).isEqualTo(SagaStatus.COMPLETED);
    assertThat(books.entries("timeout")).containsExactly("debit", "credit");
  }

  @Test
  void stepAndCompensationThatFailHaveTheirWholeEffectsOnce() {
    var charge = once(InboxRollbackTest::disconnect);
    var refund = once(InboxRollbackTest::disconnect);
    var flow = new SagaFlow<>("refused", 1, String.class);
    flow.step("book", it -> books.transfer("step", charge))
        .compensatedBy((it, result) -> books.transfer("compensation", refund));
    flow.step(
            "ship",
            it -> {
              throw new RejectedException("sold out");
            })
        .asPivot();

    assertThat(run(flow)).isEqualTo(SagaStatus.COMPENSATED);
    assertThat(books.entries("step")).containsExactly("debit", "credit");
    assertThat(books.entries("compensation")).containsExactly("debit", "credit");
  }

  @Test
  void jobThatFailsHasItsWholeEffectOnce() {
    var bank = once(InboxRollbackTest::disconnect);
    var attempts = new CompletableFuture<Integer>();
    var queue = context.getBean(CoordinationService.class).jobQueue("transfers", String.class);
    queue.handle(
        job -> {
          books.transfer(job.payload(), bank);
          attempts.complete(job.number());
        });

    assertThat(queue.enqueue("job").thenCompose(id -> attempts))
        .succeedsWithin(TIMEOUT)
        .isEqualTo(2);
    assertThat(books.entries("job")).containsExactly("debit", "credit");
  }

  /** An attempt that returns a stage does its work on a thread of the application. */
  @Test
  void keyOfAnInnerMethodRollsBackOnAnyThread() {
    assertDisconnects(
        () ->
            books.write(
                () -> {
                  books.transfer("inner", () -> {});
                  disconnect();
                }));
    assertThat(books.entries("inner")).isEmpty();
  }

  @Test
  void failedFutureRollsBack() throws Exception {
    assertThat(books.transferAsFailedFuture("future")).isCompletedExceptionally();
    assertThat(books.entries("future")).isEmpty();
  }

  @Test
  void transactionWithoutAKeyCommitsOnACheckedException() {
    Effect audit =
        () -> {
          books.insert("audited", "audit");
          disconnect();
        };
    assertDisconnects(() -> books.transfer("audited", () -> books.writeSeparately(audit)));
    assertThat(books.entries("audited")).containsExactly("audit");
  }

  @Test
  void caughtExceptionOfAnInnerMethodDoesNotRollBack() throws Exception {
    books.transfer(
        "caught", () -> assertDisconnects(() -> books.write(InboxRollbackTest::disconnect)));
    assertThat(books.entries("caught")).containsExactly("debit", "credit");
  }

  @Test
  void noRollbackForIsRespected() {
    assertDisconnects(() -> books.transferWithoutRollback("exempt", InboxRollbackTest::disconnect));
    assertThat(books.entries("exempt")).containsExactly("debit");
  }

  /** Without Spring's proxy, as when a bean calls its own method. */
  @Test
  void transactionalMethodWithoutItsTransactionFailsAlsoWithoutAutoCommit() throws Exception {
    var database =
        new EmbeddedDatabaseBuilder()
            .setType(EmbeddedDatabaseType.H2)
            .generateUniqueName(true)
            .build();
    try (var connection = database.getConnection()) {
      connection.setAutoCommit(false);
      var unproxied = new Books(new JdbcTemplate(new SingleConnectionDataSource(connection, true)));

      assertThatThrownBy(() -> unproxied.transfer("lost", () -> {}))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContainingAll("Books.transfer", "another bean");
    } finally {
      database.shutdown();
    }
  }

  @Test
  void callbackMayCommitByItself() {
    var jdbc = new JdbcTemplate(context.getBean(DataSource.class));

    Boolean isNew =
        jdbc.execute(
            (Connection it) -> {
              it.setAutoCommit(false);
              boolean isAdded = new SqlInbox("manual").add(it, "key");
              it.commit();
              return isAdded;
            });

    assertThat(isNew).isTrue();
  }
}

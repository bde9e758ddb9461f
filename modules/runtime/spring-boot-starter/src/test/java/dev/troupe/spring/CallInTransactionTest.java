package dev.troupe.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.spring.example.Books;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.japi.function.Effect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Tag("slow")
class CallInTransactionTest {
  private static final Signal<String> PAID = new Signal<>("paid", String.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static ConfigurableApplicationContext context;
  private static Books books;
  private static JobQueue<String> mail;

  @BeforeAll
  static void start(@TempDir Path data) {
    context =
        BooksApplication.start(
            data, "troupe.calls.in-transaction=reject", "spring.main.lazy-initialization=true");
    books = context.getBean(Books.class);
    mail = context.getBean(CoordinationService.class).jobQueue("mail", String.class);
  }

  @AfterAll
  static void stop() {
    context.close();
  }

  private static Sagas<String> bookings(ConfigurableApplicationContext application) {
    Books books = application.getBean(Books.class);
    var flow = new SagaFlow<>("booking", 1, String.class);
    flow.step("insert", it -> books.insert(it.idempotencyKey(), it.data())).asPivot();
    return application.getBean(Transactions.class).sagas(flow);
  }

  private static void assertRejected(String call, Effect code) {
    assertThatThrownBy(
            () ->
                books.writeSeparately(
                    () -> {
                      books.insert(call, "row");
                      code.apply();
                    }))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll(call, "Books.writeSeparately", "outside the transaction");
    assertThat(books.entries(call)).isEmpty();
  }

  @Test
  void everyFormIsRejectedWithoutEffectAndRollsBack() {
    var sagas = bookings(context);
    assertRejected("Sagas.start of 'booking'", () -> sagas.start("b", "data"));
    assertRejected("Sagas.run", () -> sagas.run("b", "data", TIMEOUT));
    assertRejected("Sagas.startWithSignal", () -> sagas.startWithSignal("b", "data", PAID, "yes"));
    assertRejected(
        "Sagas.startWithSignal", () -> sagas.startWithSignal("b", "data", PAID, "yes", "id"));
    assertRejected("Sagas.signal", () -> sagas.signal("b", PAID, "yes"));
    assertRejected("Sagas.signal", () -> sagas.signal("b", PAID, "yes", "id"));
    assertRejected("JobQueue.enqueue of 'mail'", () -> mail.enqueue("text"));
    assertRejected("JobQueue.enqueue", () -> mail.withDelay(TIMEOUT).enqueue("key", "text"));

    assertThat(sagas.start("b", "other data")).succeedsWithin(TIMEOUT);
    assertThat(mail.enqueue("key", "other text")).succeedsWithin(TIMEOUT);
  }

  @Test
  void readOnlyAndSuspendedTransactionsAreNotWriting() throws Exception {
    Effect enqueue = () -> assertThat(mail.enqueue("text")).succeedsWithin(TIMEOUT);
    books.read(enqueue);
    books.write(() -> books.suspend(enqueue));
    assertRejected("JobQueue.enqueue", () -> books.read(enqueue)); // It joins the writing one.
  }

  @Test
  void callbacksAfterTheCommitAreNotWritingUnlessTheyBeginATransaction() throws Exception {
    var jobs = new ArrayList<CompletionStage<Long>>();
    var callbacks =
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            assertRejected("JobQueue.enqueue", () -> mail.enqueue("text"));
            jobs.add(mail.enqueue("text"));
          }

          @Override
          public void afterCompletion(int status) {
            jobs.add(mail.enqueue("text"));
          }
        };
    books.write(() -> TransactionSynchronizationManager.registerSynchronization(callbacks));

    assertThat(jobs).hasSize(2).allSatisfy(it -> assertThat(it).succeedsWithin(TIMEOUT));
  }

  @Test
  void keyedCallInATransactionalStepIsRejectedWithItsOwnRemedy() {
    var flow = new SagaFlow<>("notify", 1, String.class);
    var failure =
        flow.step(
                "mail",
                String.class,
                it ->
                    ""
                        + catchThrowable(
                            () ->
                                books.write(
                                    () ->
                                        mail.enqueue(it.stepId(), "text")
                                            .toCompletableFuture()
                                            .get())))
            .asPivot();
    var sagas = context.getBean(Transactions.class).sagas(flow);
    var saga = sagas.run("key", "data", TIMEOUT).toCompletableFuture().join();

    assertThat(sagas.result(saga, failure).orElseThrow()).contains("rejected", "in the next step");
  }

  @Test
  void callSucceedsWithAWarningByDefault(@TempDir Path data) throws Exception {
    var logger = (Logger) LoggerFactory.getLogger("dev.troupe.event.call-in-transaction");
    var log = new ListAppender<ILoggingEvent>();
    try (var application = BooksApplication.start(data)) {
      log.start();
      logger.addAppender(log);
      var sagas = bookings(application);
      application
          .getBean(Books.class)
          .write(() -> assertThat(sagas.start("b", "data")).succeedsWithin(TIMEOUT));
    } finally {
      logger.detachAppender(log);
    }

    assertThat(log.list)
        .singleElement()
        .asString()
        .contains(
            "WARN",
            "Sagas.start of 'booking'",
            "Books.write",
            "write the rows",
            "in-transaction = reject");
  }
}

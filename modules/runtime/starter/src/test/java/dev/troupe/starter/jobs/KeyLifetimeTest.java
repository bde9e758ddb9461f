package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.WORKERS;
import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The keys of all extensions last for {@code troupe.idempotency-ttl}. */
@Tag("slow")
@Tag("sweep")
class KeyLifetimeTest {

  record Wallet(long cents) {}

  /** A few dozen large receipts fill the heap's share of the keys. */
  record Credit(int receiptLength) implements RecordMachine.Command<Wallet, String> {
    @Override
    public RecordMachine.Result<Wallet, String> applyTo(Wallet wallet) {
      long cents = wallet.cents() + 1;
      return new RecordMachine.Result<>(new Wallet(cents), cents + " ".repeat(receiptLength));
    }
  }

  private boolean isMailDown = true;

  private static RecordMachine<Wallet> wallet(ActorSystem<?> system) {
    return Consensus.get(system).stateMachine("wallet", new Wallet(0), Credit.class);
  }

  private static SagaParticipant<Integer, Integer> stock(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("stock", Integer.class, Integer.class)
        .statePer(any -> "all", 0)
        .action("take", (taken, any) -> taken + 1)
        .action("count", (taken, any) -> taken + 100)
        .start();
  }

  private CompletionStage<?> everyEffectThenMail(ActorSystem<?> system, String key) {
    return mails(system)
        .enqueue(key, 1)
        .thenCompose(any -> wallet(system).submit(key, new Credit(0)))
        .thenCompose(any -> stock(system).perform(key, "take", 1))
        .thenCompose(
            done ->
                isMailDown
                    ? CompletableFuture.failedStage(new IOException("503"))
                    : CompletableFuture.completedStage(done));
  }

  @Test
  void stepsAndJobsThatAreRetriedThroughALongOutageHaveEachEffectOnce() {
    try (var app = new Mailer(1, 1, WORKERS)) {
      var sagas =
          app.await(
              system -> {
                var refunds = CoordinationService.get(system).jobQueue("refunds", Integer.class);
                refunds.process(job -> everyEffectThenMail(system, "job-" + job.jobId()));
                var flow = new SagaFlow<>("order", 1, Integer.class);
                flow.run("ship", it -> everyEffectThenMail(system, it.idempotencyKey())).asPivot();
                var orders = Transactions.get(system).sagas(flow);
                return refunds
                    .enqueue(1)
                    .thenCompose(any -> orders.start("1", 1))
                    .thenApply(any -> orders);
              });
      app.sim.runFor(ofMinutes(35));
      isMailDown = false;
      app.sim.runFor(ofSeconds(70));

      assertThat(app.await(it -> sagas.find("1")).orElseThrow().status())
          .isEqualTo(SagaStatus.COMPLETED);
      assertThat(app.sent).hasSize(2);
      assertThat(app.<Integer>await(it -> stock(it).state("all"))).isEqualTo(2);
      assertThat(app.<String>await(it -> wallet(it).submit(new Credit(0)))).isEqualTo("3");
    }
  }

  private static List<String> credit(Mailer app, int count) {
    return app.each(
        0,
        count,
        (system, it) ->
            wallet(system).submit("k" + it, new Credit(60_000)).thenApply(String::strip));
  }

  private static List<String> persistenceIds(Mailer app) {
    return app.await(
        system ->
            PersistenceQuery.get(system)
                .getReadJournalFor(CurrentPersistenceIdsQuery.class, "troupe.cluster-read-journal")
                .currentPersistenceIds()
                .runWith(Sink.<String>seq(), system));
  }

  /** The replies take two rows each and 9 MB in all, of which the heap keeps about 6. */
  @Test
  void keysOfSubmitMoveToRowsAndExpireThere() {
    try (var app = new Mailer(1, 1, "troupe.idempotency-ttl = 3m")) {
      List<String> receipts = credit(app, 150);
      app.sim.runFor(ofSeconds(3));
      assertThat(persistenceIds(app)).anyMatch(it -> it.startsWith("troupe-group|wallet/"));
      app.restartAfter(ofSeconds(1), "");

      assertThat(credit(app, 60)).isEqualTo(receipts.subList(0, 60));
      app.sim.runFor(ofMinutes(4));
      assertThat(credit(app, 1)).containsExactly("151");
    }
  }

  @Test
  void laterActionUnderOneKeyGetsAWholeTtl() {
    try (var app = new Mailer(1, 1, "troupe.idempotency-ttl = 2h")) {
      app.await(it -> stock(it).perform("order", "take", 1));
      for (int minutes : List.of(119, 110)) {
        app.restartAfter(ofMinutes(minutes), "");
        app.await(it -> stock(it).perform("order", "count", 1));
      }
      assertThat(app.<Integer>await(it -> stock(it).state("all"))).isEqualTo(101);
    }
  }

  @Test
  void keysOfPerformMoveToRowsAndExpireThere() {
    String settings = "troupe.idempotency-ttl = 2h, troupe.saga.max-resident-keys = 2";
    try (var app = new Mailer(1, 1, settings)) {
      for (int minutes : List.of(0, 110, 20)) {
        app.restartAfter(ofMinutes(minutes), "");
        app.each(0, 200, (system, it) -> stock(system).perform("k" + it, "take", 1));
        assertThat(app.<Integer>await(it -> stock(it).state("all")))
            .isEqualTo(minutes == 20 ? 400 : 200);
      }
    }
  }
}

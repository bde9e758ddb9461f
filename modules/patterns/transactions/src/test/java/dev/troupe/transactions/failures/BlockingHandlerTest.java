package dev.troupe.transactions.failures;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.failures.Application.Customer;
import dev.troupe.transactions.failures.Application.Sale;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An outbox on real threads. */
@Tag("slow")
class BlockingHandlerTest {

  @Test
  void blockedHandlerHoldsUpOnlyItsKeyAndTakesOneThread(@TempDir Path data) {
    var kit =
        ActorTestKit.create(
            ConfigFactory.parseMap(
                Map.of(
                    "troupe.journal.folder", data.resolve("journal").toString(),
                    "troupe.snapshot-store.folder", data.resolve("snapshots").toString(),
                    "troupe.outbox.timeout", "2s",
                    "pekko.persistence.journal.plugin", "troupe.journal",
                    "pekko.persistence.snapshot-store.plugin", "troupe.snapshot-store")));
    var hang = new Semaphore(0);
    try {
      var calls = kit.<String>createTestProbe();
      var outbox =
          Transactions.get(kit.system())
              .outbox("sales", Sale.class)
              .retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(2))
              .forEach(
                  (message, sale) -> {
                    calls.ref().tell(sale.item());
                    if (sale.item().equals("bad")) {
                      hang.acquireUninterruptibly();
                    }
                    return completedStage(sale);
                  });
      kit.spawn(new Customer("ada")).tell(List.of("bad", "jam"));
      calls.expectMessage(ofSeconds(30), "bad");
      kit.spawn(new Customer("bob")).tell(List.of("tea"));
      calls.expectMessage(ofSeconds(10), "tea");

      calls.awaitAssert(
          ofSeconds(30),
          () ->
              assertThat(outbox.status().toCompletableFuture().join().lag())
                  .isGreaterThan(ofSeconds(3)));
      assertThat(hang.getQueueLength()).isOne();
      hang.release();
      calls.expectMessage(ofSeconds(30), "jam");
    } finally {
      hang.release(10);
      kit.shutdownTestKit();
    }
  }
}

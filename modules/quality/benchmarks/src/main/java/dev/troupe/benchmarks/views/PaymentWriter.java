package dev.troupe.benchmarks.views;

import dev.troupe.benchmarks.load.CountingEntity;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.orders.service.Service.Entry;
import dev.troupe.node.orders.service.Service.Event;
import dev.troupe.node.orders.service.Service.Performed;
import dev.troupe.node.orders.service.Service.Step;
import dev.troupe.transactions.saga.Facts;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/** Persists payments like the shop's payment service, but in large batches. */
final class PaymentWriter extends CountingEntity<PaymentWriter.Pay, Event> {

  static final int CUSTOMERS = 10_000;
  static final int AT_ONCE = 1_000;

  /** Persists a batch of payments, numbered from {@code from}. */
  record Pay(int from, CompletableFuture<Integer> done) {}

  PaymentWriter(NodeId owner) {
    super(PersistenceId.of("payments", owner.name()));
  }

  @Override
  public CommandHandler<Pay, Event, Integer> commandHandler() {
    return (paid, pay) ->
        Effect()
            .persist(
                IntStream.range(pay.from(), pay.from() + AT_ONCE)
                    .mapToObj(PaymentWriter::paid)
                    .toList())
            .thenRun(after -> pay.done().complete(after));
  }

  private static Event paid(int number) {
    var step = new Step("customer-%d/%d".formatted(number % CUSTOMERS, number), "charge");
    var at = Instant.parse("2026-12-24T00:00:00Z").plusSeconds(number);
    return new Performed(
        new RequestKey("shard", number + 1),
        new Entry(number, "charged", false, step, Facts.of("cents", 100L), at));
  }
}

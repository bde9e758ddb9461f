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
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/** Persists payments like the shop's payment service, but in large batches. */
final class PaymentWriter extends CountingEntity<PaymentWriter.Pay, Event> {

  static final int CUSTOMERS = 10_000;
  static final int AT_ONCE = 1_000;

  /** Persists the next batch, or completes {@code done} once there are {@code total} payments. */
  record Pay(int total, CompletableFuture<Integer> done) {}

  private final ActorRef<Pay> self;

  private PaymentWriter(NodeId owner, ActorRef<Pay> self) {
    super(PersistenceId.of("payments", owner.name()));
    this.self = self;
  }

  /** Persists this many payments, rounded up to whole batches. */
  static CompletableFuture<Integer> write(ActorSystem<?> system, NodeId owner, int total) {
    Behavior<Pay> writer = Behaviors.setup(context -> new PaymentWriter(owner, context.getSelf()));
    var pay = new Pay(total, new CompletableFuture<>());
    system.systemActorOf(writer, "till", Props.empty()).tell(pay);
    return pay.done();
  }

  @Override
  public CommandHandler<Pay, Event, Integer> commandHandler() {
    return (paid, pay) -> {
      if (paid >= pay.total()) {
        return Effect().none().thenRun(() -> pay.done().complete(paid));
      }
      var batch = IntStream.range(paid, paid + AT_ONCE).mapToObj(PaymentWriter::paid).toList();
      return Effect().persist(batch).thenRun(() -> self.tell(pay));
    };
  }

  private static Event paid(int number) {
    var step = new Step("customer-%d/%d".formatted(number % CUSTOMERS, number), "charge");
    var at = Instant.parse("2026-12-24T00:00:00Z").plusSeconds(number);
    return new Performed(
        new RequestKey("shard", number + 1),
        new Entry(number, "charged", false, step, Facts.of("cents", 100L), at));
  }
}

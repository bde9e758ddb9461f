package com.example.shop;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Returns of orders. A mail that is rejected parks the saga, or dead-letters the job. */
final class Returns {

  private final Sagas<String> returns;

  Returns(ActorSystem<?> system, Mailer mailer) {
    var pickups = CoordinationService.get(system).jobQueue("pickups", String.class);
    pickups.handle(job -> mailer.send("pickup-" + job.payload(), "Pick up " + job.payload()));

    var transactions = Transactions.get(system);
    transactions.service(
        "carrier", String.class, (call, order) -> pickups.enqueue(call.idempotencyKey(), order));
    transactions.service(
        "mail",
        String.class,
        SagaService.blocking(
            (call, order) -> mailer.send(call.idempotencyKey(), "We will pick up " + order)));
    var flow = new SagaFlow<>("return", 1, String.class);
    flow.step(Step.of("carrier", "book")).asPivot();
    flow.step(Step.of("mail", "confirm"));
    returns = transactions.sagas(flow);
  }

  CompletionStage<SagaStatus> request(String order) {
    return returns.run(order, order, Duration.ofSeconds(15)).thenApply(Saga.Standing::status);
  }
}

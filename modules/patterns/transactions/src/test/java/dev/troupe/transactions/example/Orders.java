package dev.troupe.transactions.example;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An order that three services carry out, or none of them. */
final class Orders {

  private Orders() {}

  static final SagaDefinition ORDER =
      SagaDefinition.named("order", 1)
          .deadline(Duration.ofMinutes(5))
          .step(
              Step.of("reserve", "stock", "reserve", Known::data).undoneBy("release", Known::data))
          .step(
              Step.of("charge", "payments", "charge", Known::data).undoneBy("refund", Known::data))
          .pivot(Step.of("ship", "shipping", "ship", Known::data)) // cannot be compensated
          .build();

  private static final Facts ANVIL = Facts.of("item", "anvil");

  /** Starts the orchestrator of this node. */
  static void orchestrate(NodeContext node, ActorContext<?> context) {
    var settings = SagaSettings.from(context.getSystem().settings().config());
    var sagas = SagaOrchestrator.create(node, settings, Definitions.of(ORDER));
    context.watch(context.spawn(sagas, "sagas")); // If it stops, this node must stop too.
  }

  static Behavior<Object> place(RequestKey id, NodeContext node, Consumer<String> say) {
    var sagas = node.discovery().peers(Saga.KEY);
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay("ask", Duration.ofSeconds(1));
          return Behaviors.receive(
              (context, message) -> {
                var self = context.getSelf();
                if (message instanceof Saga.StartReply) {
                  timers.cancelAll();
                  sagas.tell(node.id(), new Saga.AwaitEnd(id, self.narrow()));
                } else if (message instanceof Saga.Standing order) {
                  say.accept("" + order.status());
                } else {
                  sagas.tell(node.id(), new Saga.Start(id, "order", ANVIL, self.narrow()));
                }
                return Behaviors.same();
              });
        });
  }
}

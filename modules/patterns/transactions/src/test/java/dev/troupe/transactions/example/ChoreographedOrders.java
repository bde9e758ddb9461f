package dev.troupe.transactions.example;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.choreography.Choreography;
import dev.troupe.transactions.choreography.Ensemble;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.SagaSettings;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The same order as a choreography, without an orchestrator. */
final class ChoreographedOrders {

  private ChoreographedOrders() {}

  static final Choreography ORDER =
      Choreography.named("order", "placed")
          .when("placed")
          .then("stock", "reserve", Known::data, "reserved", "sold-out")
          .when("reserved")
          .then("payments", "charge", Known::data, "charged", "declined")
          .when("charged")
          .then("shipping", "ship", Known::data, "shipped", "unreachable")
          .whenAny("declined", "unreachable")
          .undo("reserve", "release", "released")
          .when("unreachable")
          .undo("charge", "refund", "refunded");

  /** Orders are started and queried on the node {@code orders}. */
  static Ensemble ensemble(ActorContext<?> context) {
    var settings = SagaSettings.from(context.getSystem().settings().config());
    return new Ensemble(ORDER, settings, order -> new NodeId("orders"), Duration.ofSeconds(2));
  }

  /** Runs on the node of the payments service. If it stops, the node must stop too. */
  static void payments(NodeContext node, ActorContext<?> context) {
    context.watch(context.spawn(ensemble(context).participant(node, "payments"), "events"));
  }

  static void home(NodeContext node, ActorContext<?> context) {
    context.watch(context.spawn(ensemble(context).owner(node), "orders"));
  }
}

package dev.troupe.transactions.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Refused;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.TwoPhase.End;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the examples of this module's manual page. */
class ExamplesTest {

  private static final List<String> SERVICES = List.of("stock", "payments", "shipping");

  @ParameterizedTest
  @CsvSource({"nothing, COMPLETED", "ship, COMPENSATED"})
  void anOrderIsDoneOrUndone(String refused, String end) {
    var heard = new ArrayList<String>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.saga.owners { stock = shop, payments = shop, shipping = shop }")
            .node("shop", node -> services(node, refused))
            .node("orders", node -> orders(node, heard))
            .start()) {
      sim.eventually(Duration.ofSeconds(60), "it ends", () -> heard.contains(end));
    }
  }

  @ParameterizedTest
  @CsvSource({"nothing, COMPLETED", "ship, COMPENSATED"})
  void anOrderEndsWithoutAnOrchestrator(String refused, String end) {
    var heard = new ArrayList<String>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.saga.owners { stock = shop, payments = shop, shipping = shop }")
            .node("shop", node -> players(node, refused))
            .node(
                "orders",
                node ->
                    Behaviors.setup(
                        context -> {
                          ChoreographedOrders.home(node, context);
                          context.spawn(
                              Orders.place(new RequestKey("ada", 1), node, heard::add), "ada");
                          return Behaviors.empty();
                        }))
            .start()) {
      sim.eventually(Duration.ofSeconds(60), "it ends", () -> heard.contains(end));
    }
  }

  private static Behavior<Void> players(NodeContext node, String refused) {
    return Behaviors.setup(
        context -> {
          context.spawn(services(node, refused), "services");
          ChoreographedOrders.payments(node, context);
          for (String other : List.of("stock", "shipping")) {
            context.spawn(ChoreographedOrders.ensemble(context).participant(node, other), other);
          }
          return Behaviors.empty();
        });
  }

  @Test
  void aTransferIsDoneOnBothNodes() {
    var banks = new TreeMap<String, Bank>();
    var ends = new ArrayList<End>();
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1, n2, n3]")
            .nodes(3, node -> bank(node, banks))
            .start()) {
      sim.eventually(Duration.ofSeconds(1), "all have begun", () -> banks.size() == 3);
      var n1 = new NodeId("n1");
      banks
          .get("n3")
          .transactions()
          .run("open", List.of(new Order(n1, List.of("ada"), "500")))
          .thenCompose(open -> banks.get("n3").transfer("rent", n1, new NodeId("n2"), 300))
          .thenAccept(ends::add);
      sim.eventually(Duration.ofSeconds(30), "it ends", () -> !ends.isEmpty());
      assertThat(ends.toString()).contains("{n1={ada=200}, n2={bob=300}}");
    }
  }

  @Test
  void paidInvoiceIsPublished() {
    var told = new ArrayList<Message>();
    try (var sim =
        Simulation.seeded(1)
            .node("till", ExamplesTest::till)
            .node(
                "books",
                node ->
                    Behaviors.setup(
                        context -> {
                          Invoice.keepBooks(context, node);
                          PersistenceQuery.get(context.getSystem())
                              .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER)
                              .eventsByTag("payments", Offset.noOffset())
                              .runForeach(
                                  event -> told.add((Message) event.event()), context.getSystem());
                          return Behaviors.empty();
                        }))
            .start()) {
      sim.eventually(Duration.ofSeconds(30), "the books are told", () -> !told.isEmpty());
      assertThat(told.toString()).contains("invoice|17", "{\"cents\":4900}");
    }
  }

  private static Behavior<Void> till(NodeContext node) {
    return Behaviors.setup(
        context -> {
          Invoice.publish(context.getSystem(), Invoice.books(context.getSystem(), node));
          context.<Invoice.Pay>spawn(new Invoice("17"), "17").tell(new Invoice.Pay(4900));
          return Behaviors.empty();
        });
  }

  private static Behavior<Void> bank(NodeContext node, Map<String, Bank> banks) {
    return Behaviors.setup(
        context -> {
          banks.put(node.id().name(), new Bank(TwoPhase.start(context, node, Bank::add)));
          return Behaviors.empty();
        });
  }

  private static Behavior<Void> orders(NodeContext node, List<String> heard) {
    return Behaviors.setup(
        context -> {
          Orders.orchestrate(node, context);
          context.spawn(Orders.place(new RequestKey("ada", 1), node, heard::add), "ada");
          return Behaviors.empty();
        });
  }

  /** A participant that performs every action except one, which it refuses. */
  private static Behavior<Perform> services(NodeContext node, String refused) {
    return Behaviors.setup(
        context -> {
          SERVICES.forEach(
              name -> node.discovery().announce(Participant.key(name), context.getSelf()));
          return Behaviors.receiveMessage(
              asked -> {
                asked
                    .replyTo()
                    .tell(
                        asked.what().equals(refused)
                            ? new Refused(asked.key(), "no carrier goes there")
                            : new Done(asked.key(), Facts.NONE));
                return Behaviors.same();
              });
        });
  }
}

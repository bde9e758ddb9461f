package dev.troupe.transactions.example;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Sink;
import dev.troupe.transactions.outbox.Sink.Delivery;
import dev.troupe.transactions.outbox.Topic;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An invoice that is paid once, and whose payment is published. */
final class Invoice extends EventSourcedBehavior<Invoice.Pay, Invoice.Paid, Long> {

  static final ProtocolKey<Delivery> BOOKS = new ProtocolKey<>("books", Delivery.class);

  record Pay(long cents) {}

  record Paid(long cents) implements Wire {}

  Invoice(String number) {
    super(PersistenceId.of("invoice", number));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Pay, Paid, Long> commandHandler() {
    return (paid, pay) -> paid > 0 ? Effect().none() : Effect().persist(new Paid(pay.cents()));
  }

  @Override
  public EventHandler<Long, Paid> eventHandler() {
    return (before, event) -> event.cents();
  }

  @Override
  public Set<String> tagsFor(Paid event) {
    return Set.of("paid");
  }

  static Outbox publish(ActorSystem<?> system, Sink sink) {
    return Transactions.get(system).outbox("paid-invoices", Paid.class).tag("paid").to(sink);
  }

  static Sink webhook(ActorSystem<?> system) {
    return Sink.webhook(
        system,
        HttpClient.newHttpClient(),
        HttpRequest.newBuilder(URI.create("https://books.example/paid"))
            .header("Authorization", "Bearer ...")
            .build());
  }

  static Sink books(ActorSystem<?> system, NodeContext node) {
    var books = node.discovery().peers(BOOKS);
    return Sink.actors(system, message -> books.find(new NodeId("books")));
  }

  static void keepBooks(ActorContext<?> context, NodeContext node) {
    node.discovery().announce(BOOKS, context.spawn(Topic.create("payments"), "payments"));
  }
}

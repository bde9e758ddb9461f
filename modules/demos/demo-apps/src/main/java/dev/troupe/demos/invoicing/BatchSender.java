package dev.troupe.demos.invoicing;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.Ledger.BookReply;
import dev.troupe.coordination.fencing.Ledger.Invoice;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Renders and sends one batch at a time. Like a database driver, it outlives the job: a started
 * batch runs to completion even if its node loses leadership. Each invoice is resent under the same
 * key until the ledger reports its outcome.
 */
final class BatchSender {
  sealed interface Command {}

  /** Send it only while the sender is idle. */
  record Batch(FencingToken token, List<Invoice> invoices) implements Command {}

  /** Replies once every invoice has an outcome. It replaces an earlier request. */
  record AwaitIdle(ActorRef<Done> replyTo) implements Command {}

  private record Rendered() implements Command {}

  private record Retry() implements Command {}

  private record Replied(Outcome<BookReply> outcome) implements Command {}

  private final NodeContext node;
  private final InvoicingSettings settings;
  private final TimerScheduler<Command> timers;
  private final Peers<StateClient.Message> ledger;
  private final ActorRef<Outcome<BookReply>> replies;
  private final Map<RequestKey, Ledger.Book> unanswered = new LinkedHashMap<>();
  private Batch batch = new Batch(FencingToken.NONE, List.of());
  private Optional<ActorRef<Done>> waiter = Optional.empty();
  private int sent;
  private long sequence;

  static Behavior<Command> create(NodeContext node, InvoicingSettings settings) {
    return Actors.withTimers(
        (context, timers) ->
            Behaviors.receiveMessage(new BatchSender(node, settings, context, timers)::receive));
  }

  private BatchSender(
      NodeContext node,
      InvoicingSettings settings,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    this.node = node;
    this.settings = settings;
    this.timers = timers;
    this.ledger = node.discovery().peers(StateGroup.key(Ledger.GROUP));
    this.replies = StateGroup.answers(context, Replied::new);
  }

  private Behavior<Command> receive(Command command) {
    switch (command) {
      case Batch next -> begin(next);
      case AwaitIdle(var replyTo) -> waiter = Optional.of(replyTo);
      case Rendered rendered -> sendNext(rendered);
      case Retry() -> unanswered.values().forEach(this::send);
      case Replied(Answered<BookReply>(var reply)) -> finish(reply);
      case Replied nothing -> {} // the retry timer resends it
    }
    if (sent == batch.invoices().size() && unanswered.isEmpty()) {
      timers.cancelAll();
      waiter.ifPresent(it -> it.tell(Done.done()));
      waiter = Optional.empty();
    }
    return Behaviors.same();
  }

  private void begin(Batch next) {
    batch = next;
    sent = 0;
    trace("batch-started", "size", next.invoices().size());
    timers.startTimerAtFixedRate(new Rendered(), settings.pace());
    timers.startTimerWithFixedDelay(new Retry(), settings.retryInterval());
  }

  private void sendNext(Rendered timer) {
    int size = batch.invoices().size();
    long generation = batch.token().number();
    // Keys are per leader generation, so the ledger sees another leader's request as a new one.
    var key = new RequestKey(node.id() + "@" + generation, ++sequence);
    Invoice invoice = batch.invoices().get(sent++);
    var book = new Ledger.Book(batch.token(), node.id(), key, invoice, node.wall().now());
    unanswered.put(key, book);
    send(book);
    if (sent == (size + 1) / 2) {
      node.trace().emit("batch-half-sent", "generation", generation, "sent", sent, "of", size);
    }
    if (sent == size) {
      timers.cancel(timer);
      trace("batch-sent", "size", size);
    }
  }

  private void send(Ledger.Book book) {
    ledger.tell(node.id(), new StateClient.Asked<>(book, settings.timeout(), replies));
  }

  private void finish(BookReply reply) {
    if (unanswered.remove(reply.key()) == null) {
      return; // the reply to a retry
    }
    switch (reply) {
      case Ledger.Booked booked -> {}
      case Ledger.BookingStale stale -> {} // the job's next query tells it
      case Ledger.BookingConflict it -> trace("booking-conflict", "key", it.key().toString());
      case Ledger.BookingExpired it -> trace("booking-expired", "key", it.key().toString());
    }
  }

  private void trace(String what, String name, Object value) {
    node.trace().emit(what, "generation", batch.token().number(), name, value);
  }
}

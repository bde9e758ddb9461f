package dev.troupe.node.invoicing;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.Ledger.BookReply;
import dev.troupe.coordination.fencing.Ledger.Booked;
import dev.troupe.coordination.fencing.Ledger.BookingConflict;
import dev.troupe.coordination.fencing.Ledger.BookingExpired;
import dev.troupe.coordination.fencing.Ledger.BookingStale;
import dev.troupe.coordination.fencing.Ledger.Invoice;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import dev.troupe.node.invoicing.Invoicing.BatchDone;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Renders and sends one batch. A started batch runs to completion even if its node loses
 * leadership. Each invoice is resent under the same key until the ledger reports its outcome.
 */
final class BatchSender extends AbstractBehavior<BatchSender.Command> {

  /**
   * @param firstSequence the sequence number of the first invoice's key; the others follow it
   */
  record Batch(FencingToken token, long firstSequence, List<Invoice> invoices) {}

  sealed interface Command {}

  private record Rendered() implements Command {}

  private record Retry() implements Command {}

  private record Heard(Outcome<BookReply> outcome) implements Command {}

  private final NodeContext node;
  private final InvoicingSettings settings;
  private final Batch batch;
  private final ActorRef<? super BatchDone> job;
  private final Peers<StateClient.Message> ledger;
  private final ActorRef<Outcome<BookReply>> answers;
  private final SortedMap<Long, Ledger.Book> unanswered = new TreeMap<>();
  private int sent;
  private int booked;
  private int stale;
  private FencingToken highest;

  static Behavior<Command> create(
      NodeContext node, InvoicingSettings settings, Batch batch, ActorRef<? super BatchDone> job) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new BatchSender(node, settings, batch, job, context, timers)));
  }

  private BatchSender(
      NodeContext node,
      InvoicingSettings settings,
      Batch batch,
      ActorRef<? super BatchDone> job,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    super(context);
    this.node = node;
    this.settings = settings;
    this.batch = batch;
    this.highest = batch.token();
    this.job = job;
    this.ledger = node.discovery().peers(StateGroup.key(Ledger.GROUP));
    this.answers = StateGroup.answers(context, Heard::new);
    trace("batch-started", "size", batch.invoices().size());
    timers.startTimerAtFixedRate(new Rendered(), settings.pace());
    timers.startTimerWithFixedDelay(new Retry(), settings.retryInterval());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onMessage(Command.class, this::handle).build();
  }

  private Behavior<Command> handle(Command command) {
    switch (command) {
      case Rendered rendered -> sendNext();
      case Retry retry -> unanswered.values().forEach(this::send);
      case Heard(Answered<BookReply>(var reply)) -> count(reply);
      case Heard nothing -> {} // the retry timer resends it
    }
    if (sent < batch.invoices().size() || !unanswered.isEmpty()) {
      return this;
    }
    job.tell(new BatchDone(batch.token(), booked, stale, highest));
    return Behaviors.stopped();
  }

  private void sendNext() {
    int size = batch.invoices().size();
    if (sent == size) {
      return;
    }
    long sequence = batch.firstSequence() + sent;
    // Keys are per leader generation, so the ledger sees another leader's request as a new one.
    var key = new RequestKey(node.id() + "@" + batch.token().number(), sequence);
    var book =
        new Ledger.Book(
            batch.token(), node.id(), key, batch.invoices().get(sent), node.wall().now());
    unanswered.put(sequence, book);
    send(book);
    sent++;
    if (sent == (size + 1) / 2) {
      node.trace()
          .emit("batch-half-sent", "generation", batch.token().number(), "sent", sent, "of", size);
    }
    if (sent == size) {
      trace("batch-sent", "size", size);
    }
  }

  private void send(Ledger.Book book) {
    ledger.tell(node.id(), new StateClient.Asked<>(book, settings.patience(), answers));
  }

  private void count(BookReply reply) {
    if (unanswered.remove(reply.key().sequence()) == null) {
      return; // the reply to a retry
    }
    switch (reply) {
      case Booked booking -> booked++;
      case BookingStale refusal -> {
        stale++;
        highest = refusal.highest();
      }
      case BookingConflict conflict -> trace("booking-conflict", "key", conflict.key().toString());
      case BookingExpired expired -> trace("booking-expired", "key", expired.key().toString());
    }
  }

  private void trace(String what, String name, Object value) {
    node.trace().emit(what, "generation", batch.token().number(), name, value);
  }
}

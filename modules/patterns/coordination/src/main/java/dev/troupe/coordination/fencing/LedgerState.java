package dev.troupe.coordination.fencing;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.ReplicatedState;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.fencing.Ledger.Answer;
import dev.troupe.coordination.fencing.Ledger.Book;
import dev.troupe.coordination.fencing.Ledger.BookReply;
import dev.troupe.coordination.fencing.Ledger.Booked;
import dev.troupe.coordination.fencing.Ledger.BookingConflict;
import dev.troupe.coordination.fencing.Ledger.BookingExpired;
import dev.troupe.coordination.fencing.Ledger.BookingStale;
import dev.troupe.coordination.fencing.Ledger.Change;
import dev.troupe.coordination.fencing.Ledger.Conflict;
import dev.troupe.coordination.fencing.Ledger.Due;
import dev.troupe.coordination.fencing.Ledger.Entry;
import dev.troupe.coordination.fencing.Ledger.Fenced;
import dev.troupe.coordination.fencing.Ledger.Find;
import dev.troupe.coordination.fencing.Ledger.Found;
import dev.troupe.coordination.fencing.Ledger.Invoice;
import dev.troupe.coordination.fencing.Ledger.LeaderReply;
import dev.troupe.coordination.fencing.Ledger.Order;
import dev.troupe.coordination.fencing.Ledger.Overloaded;
import dev.troupe.coordination.fencing.Ledger.Page;
import dev.troupe.coordination.fencing.Ledger.Raise;
import dev.troupe.coordination.fencing.Ledger.Raised;
import dev.troupe.coordination.fencing.Ledger.Read;
import dev.troupe.coordination.fencing.Ledger.ReadDue;
import dev.troupe.coordination.fencing.Ledger.StaleToken;
import dev.troupe.coordination.fencing.Ledger.Submit;
import dev.troupe.coordination.fencing.Ledger.Submitted;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.Sessions;
import dev.troupe.core.node.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The ledger's state. It is mutable and belongs to one state machine, because copying it for every
 * command would make n entries cost O(n²).
 */
@SuppressWarnings("deprecation") // part of the ledger demo
final class LedgerState implements ReplicatedState<LedgerState> {

  private final LedgerSettings settings;
  private final Fence lowered;
  private Sessions<Booked> bookings;
  private final Map<RequestKey, Invoice> invoices = new LinkedHashMap<>();
  private final Map<RequestKey, Invoice> due = new LinkedHashMap<>();
  private final List<Entry> entries = new ArrayList<>();
  private final Map<RequestKey, List<Entry>> booked = new LinkedHashMap<>();
  private Fence fence;

  /**
   * Creates an empty ledger.
   *
   * @param lowered the fence before any token
   */
  LedgerState(LedgerSettings settings, Fence lowered) {
    this.settings = settings;
    this.lowered = lowered;
    this.fence = lowered;
    this.bookings = new Sessions<>(settings.sessions());
  }

  static StateGroup<LedgerState> group(LedgerSettings settings, Fence lowered) {
    return new StateGroup<>(Ledger.GROUP, new LedgerState(settings, lowered), new LedgerCodec());
  }

  @Override
  public Step<LedgerState> apply(Ask.Change<?> order, long time) {
    var step = Step.of(this, null);
    if (order instanceof Fenced<?> fenced) { // the fence comes first
      switch (fence.pass(fenced.token(), fenced.by())) {
        case STALE -> {
          return refuse(fenced, step);
        }
        case RAISE -> {
          fence = fence.raised(fenced.token(), fenced.by());
          step =
              step.telling(
                  "token-raised", "token", fenced.token().number(), "by", fenced.by().name());
        }
        case OPEN -> {}
      }
    }
    return switch ((Change<?>) order) {
      case Submit(Invoice invoice, Instant at) -> submit(invoice, step);
      case Raise(FencingToken token, NodeId by) -> step.replying(new Raised(token));
      case Book book -> book(book, step);
    };
  }

  private Step<LedgerState> refuse(Fenced<?> order, Step<LedgerState> step) {
    return order instanceof Book book
        ? traced("write-refused", book, step)
            .replying(new BookingStale(book.key(), book.token(), fence.highest()))
        : step.replying(new StaleToken(order.token(), fence.highest()));
  }

  private Step<LedgerState> traced(
      String what, Book order, Step<LedgerState> step, Object... more) {
    var details = new ArrayList<Object>();
    details.addAll(List.of("token", order.token().number(), "highest", fence.highest().number()));
    details.addAll(List.of("by", order.by().name(), "invoice", order.invoice().id().toString()));
    details.addAll(List.of(more));
    return step.telling(what, details.toArray());
  }

  /** Invoices are kept permanently, so they deduplicate their own submissions. */
  private Step<LedgerState> submit(Invoice invoice, Step<LedgerState> step) {
    Invoice known = invoices.get(invoice.id());
    if (known != null) {
      return step.replying(
          known.equals(invoice) ? new Submitted(invoice.id()) : new Conflict(invoice.id(), known));
    }
    if (due.size() >= settings.maxDue()) {
      return step.replying(new Overloaded(invoice.id(), due.size()));
    }
    invoices.put(invoice.id(), invoice);
    due.put(invoice.id(), invoice);
    return step.replying(new Submitted(invoice.id()))
        .telling("invoice-submitted", "invoice", invoice.id().toString());
  }

  private Step<LedgerState> book(Book order, Step<LedgerState> step) {
    return switch (bookings.find(order.key())) {
      case Sessions.Answered<Booked>(var first) -> step.replying(again(order, first));
      case Sessions.Expired<Booked>() -> step.replying(new BookingExpired(order.key()));
      case Sessions.Unseen<Booked>() -> append(order, step);
      case Sessions.Full<Booked>() -> append(order, step); // evicts the oldest client
    };
  }

  private BookReply again(Book order, Booked first) {
    Invoice invoice = entries.get((int) (first.number() - 1)).invoice();
    return invoice.equals(order.invoice()) ? first : new BookingConflict(order.key(), invoice);
  }

  private Step<LedgerState> append(Book order, Step<LedgerState> step) {
    var entry = new Entry(entries.size() + 1L, order.invoice(), order.token(), order.by());
    var answer = new Booked(order.key(), entry.number());
    add(entry);
    due.remove(entry.invoice().id());
    if (bookings.find(order.key(), order.at()) instanceof Sessions.Full<Booked>) {
      bookings.forgetOldestClient(); // an old leader, which the fence rejects anyway
    }
    bookings.answered(order.key(), answer, order.at());
    return traced("write-accepted", order, step, "number", entry.number()).replying(answer);
  }

  private void add(Entry entry) {
    entries.add(entry);
    booked.computeIfAbsent(entry.invoice().id(), id -> new ArrayList<>(1)).add(entry);
  }

  @Override
  public Optional<Answer> answer(Ask<?> question) {
    return Optional.of(
        switch ((Order<?>) question) {
          case ReadDue due -> readDue(due);
          case Find find -> find(find);
          case Read read -> read(read);
          case Change<?> change ->
              throw new IllegalArgumentException(change + " is a command, not a query");
        });
  }

  /** The reader must have raised its token, or an old leader could still change the result. */
  private LeaderReply readDue(ReadDue query) {
    return fence.pass(query.token(), query.by()) == Fence.Passage.OPEN
        ? new Due(query.token(), query.round(), oldestDue(query.limit()))
        : new StaleToken(query.token(), fence.highest());
  }

  private Found find(Find query) {
    return new Found(
        Optional.ofNullable(invoices.get(query.invoice())),
        List.copyOf(booked.getOrDefault(query.invoice(), List.of())));
  }

  private Page read(Read query) {
    long from = Math.clamp(query.from() - 1, 0, entries.size());
    long to = Math.min(entries.size(), from + limit(query.limit()));
    return new Page(
        fence.highest(),
        entries.size(),
        due.size(),
        oldestDue(query.limit()),
        List.copyOf(entries.subList((int) from, (int) to)));
  }

  private List<Invoice> oldestDue(int max) {
    return due.values().stream().limit(limit(max)).toList();
  }

  private static int limit(int wanted) {
    return Math.clamp(wanted, 0, Ledger.MOST_PER_ANSWER);
  }

  @Override
  public SortedMap<String, Long> foundingLimits() {
    return settings.limits();
  }

  @Override
  public LedgerState limitedBy(SortedMap<String, Long> limits) {
    var limited = settings.limitedBy(limits);
    return limited.equals(settings) ? this : new LedgerState(limited, lowered).withImage(image());
  }

  @Override
  public LedgerSnapshot image() {
    return new LedgerSnapshot(
        fence.highest(),
        fence.holder(),
        List.copyOf(invoices.values()),
        List.copyOf(due.keySet()),
        List.copyOf(entries),
        bookings.entries(),
        bookings.floors());
  }

  @Override
  public LedgerState withImage(Object image) {
    var snapshot = (LedgerSnapshot) image;
    boolean raised = snapshot.token().compareTo(lowered.highest()) > 0;
    var state = new LedgerState(settings, lowered);
    if (raised) {
      state.fence = lowered.raised(snapshot.token(), snapshot.holder());
    }
    snapshot.invoices().forEach(invoice -> state.invoices.put(invoice.id(), invoice));
    snapshot.due().forEach(id -> state.due.put(id, state.invoices.get(id)));
    snapshot.entries().forEach(state::add);
    state.bookings =
        Sessions.restore(settings.sessions(), snapshot.bookings(), snapshot.bookingFloors());
    return state;
  }
}

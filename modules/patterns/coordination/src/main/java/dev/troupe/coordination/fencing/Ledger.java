package dev.troupe.coordination.fencing;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.text.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The protocol of an invoice ledger: any client submits invoices, and the leader books them. */
public final class Ledger {

  /** The discovery key of a node's {@link LedgerKeeper}, for callers on the same node. */
  @SuppressWarnings({"unchecked", "rawtypes"}) // a class literal has no type parameters
  public static final ProtocolKey<Command<?>> KEY =
      new ProtocolKey<>("ledger", (Class) Command.class);

  /** The name of the ledger's Raft group. */
  public static final String GROUP = "ledger";

  /** The maximum number of items in a reply, so that it fits a remoting frame. */
  public static final int MOST_PER_ANSWER = 100;

  private Ledger() {}

  /**
   * Returns the group's definition, to start with {@link StateGroup#create}.
   *
   * @param settings its limits apply until the group's rules contain limits
   * @param lowered the fence before any token was raised
   * @deprecated the ledger is a demo. Protect your own resource with {@link Fence} or {@link
   *     SqlFence}
   */
  @Deprecated
  public static StateGroup<?> group(LedgerSettings settings, Fence lowered) {
    return LedgerState.group(settings, lowered);
  }

  /**
   * An invoice.
   *
   * @param id identifies both the submission and the invoice
   * @param customer the billed customer; at most 256 characters
   * @param cents the amount, greater than 0
   */
  public record Invoice(RequestKey id, String customer, long cents) {

    /**
     * Validates the invoice.
     *
     * @throws IllegalArgumentException if a value is invalid; it names the field
     */
    public Invoice {
      if (customer.isBlank() || customer.length() > 256) {
        throw new IllegalArgumentException("customer: use 1 to 256 characters");
      }
      Texts.whole("customer", customer);
      if (cents < 1) {
        throw new IllegalArgumentException("cents: must be more than 0, but is " + cents);
      }
    }
  }

  /**
   * A booked invoice.
   *
   * @param number its position in the ledger, starting at 1
   */
  public record Entry(long number, Invoice invoice, FencingToken token, NodeId writer) {}

  /**
   * A request to the {@link LedgerKeeper} on the same node.
   *
   * @param replyTo gets at most one reply. A leader's request whose outcome is unknown gets none,
   *     and must be retried
   */
  public record Command<R extends Answer>(Order<R> order, ActorRef<R> replyTo) implements Message {}

  /** The protocol of {@link LedgerKeeper}. */
  sealed interface Message permits Command {}

  /** The requests and replies that are stored in the log. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({@JsonSubTypes.Type(Order.class), @JsonSubTypes.Type(Answer.class)})
  sealed interface Logged {}

  /**
   * A request to the ledger.
   *
   * @param <R> the type of its replies
   */
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Submit.class, name = "submit"),
    @JsonSubTypes.Type(value = Raise.class, name = "raise"),
    @JsonSubTypes.Type(value = Book.class, name = "book"),
    @JsonSubTypes.Type(value = ReadDue.class, name = "read-due"),
    @JsonSubTypes.Type(value = Find.class, name = "find"),
    @JsonSubTypes.Type(value = Read.class, name = "read")
  })
  public sealed interface Order<R extends Answer> extends Ask<R>, Logged {}

  /** A request that changes the ledger, and so goes through the log. All others are queries. */
  public sealed interface Change<R extends Answer> extends Order<R>, Ask.Change<R> {}

  // From any client

  /**
   * Submits an invoice for the nightly job to book.
   *
   * @param at the time of the request, on the clock of the node that received it
   */
  public record Submit(Invoice invoice, Instant at) implements Change<SubmitReply> {}

  public record Find(RequestKey invoice) implements Order<FindReply> {}

  /**
   * Reads a page of the ledger.
   *
   * @param from the number of the first entry, starting at 1
   * @param limit the maximum number of entries and of due invoices, capped at {@link
   *     #MOST_PER_ANSWER}
   */
  public record Read(long from, int limit) implements Order<ReadReply> {}

  // From a leader

  /** A request that takes effect only while its token is the highest. */
  public sealed interface Fenced<R extends Answer> extends Order<R> {
    FencingToken token();

    NodeId by();
  }

  /** Makes the ledger persist the token, and reject all lower ones from then on. */
  public record Raise(FencingToken token, NodeId by)
      implements Fenced<LeaderReply>, Change<LeaderReply> {}

  /**
   * Reads the oldest due invoices, at most {@code limit}. The token must have been raised.
   *
   * @param round is repeated in the reply, because a late reply to an earlier query lists invoices
   *     that have been booked since
   */
  public record ReadDue(FencingToken token, NodeId by, long round, int limit)
      implements Fenced<LeaderReply> {}

  /**
   * Appends an entry.
   *
   * @param key the request key: the leader's incarnation and its own sequence number
   * @param at the time of the request, on the leader's clock
   */
  public record Book(FencingToken token, NodeId by, RequestKey key, Invoice invoice, Instant at)
      implements Fenced<BookReply>, Change<BookReply> {}

  // Replies

  @JsonSubTypes({
    @JsonSubTypes.Type(value = Submitted.class, name = "submitted"),
    @JsonSubTypes.Type(value = Conflict.class, name = "conflict"),
    @JsonSubTypes.Type(value = Overloaded.class, name = "overloaded"),
    @JsonSubTypes.Type(value = Found.class, name = "found"),
    @JsonSubTypes.Type(value = Page.class, name = "page"),
    @JsonSubTypes.Type(value = Raised.class, name = "raised"),
    @JsonSubTypes.Type(value = Due.class, name = "due"),
    @JsonSubTypes.Type(value = StaleToken.class, name = "stale-token"),
    @JsonSubTypes.Type(value = Booked.class, name = "booked"),
    @JsonSubTypes.Type(value = BookingStale.class, name = "booking-stale"),
    @JsonSubTypes.Type(value = BookingExpired.class, name = "booking-expired"),
    @JsonSubTypes.Type(value = BookingConflict.class, name = "booking-conflict")
  })
  public sealed interface Answer extends Logged {}

  /** Nothing was done, because the group has no leader or is overloaded. */
  public record Unavailable(String why) implements SubmitReply, FindReply, ReadReply {}

  /** The outcome is unknown. Retry the request unchanged. */
  public record Unknown(String why) implements SubmitReply {}

  public sealed interface SubmitReply extends Answer {}

  /** The invoice is due, and durable on a majority. A retry gets the same reply. */
  public record Submitted(RequestKey invoice) implements SubmitReply {}

  /** The same key was used for another invoice. Nothing was done. */
  public record Conflict(RequestKey invoice, Invoice first) implements SubmitReply {}

  /** Too many invoices are due. Nothing was done. */
  public record Overloaded(RequestKey invoice, int due) implements SubmitReply {}

  public sealed interface FindReply extends Answer {}

  /**
   * An invoice and its bookings.
   *
   * @param entries more than one means that the customer was billed twice
   */
  public record Found(Optional<Invoice> invoice, List<Entry> entries) implements FindReply {}

  public sealed interface ReadReply extends Answer {}

  /**
   * A page of the ledger.
   *
   * @param total the number of entries in the ledger
   * @param dueTotal the number of due invoices
   */
  public record Page(
      FencingToken highest, long total, long dueTotal, List<Invoice> due, List<Entry> entries)
      implements ReadReply {}

  /** The reply to {@link Raise} or {@link ReadDue}. */
  public sealed interface LeaderReply extends Answer {}

  /** Lower tokens are rejected from now on, also after a restart. */
  public record Raised(FencingToken token) implements LeaderReply {}

  /**
   * The oldest due invoices.
   *
   * @param round that of the query
   */
  public record Due(FencingToken token, long round, List<Invoice> invoices)
      implements LeaderReply {}

  /** A newer leader exists. Nothing was done. */
  public record StaleToken(FencingToken token, FencingToken highest) implements LeaderReply {}

  /** The reply to the booking with this key. */
  public sealed interface BookReply extends Answer {
    RequestKey key();
  }

  /** The entry is durable on a majority. A retry gets the same reply. */
  public record Booked(RequestKey key, long number) implements BookReply {}

  /** A newer leader exists. Nothing was done. */
  public record BookingStale(RequestKey key, FencingToken token, FencingToken highest)
      implements BookReply {}

  /** The cached reply has expired. This attempt did nothing, but an earlier one may have. */
  public record BookingExpired(RequestKey key) implements BookReply {}

  /** The same key was used for another invoice. Nothing was done. */
  public record BookingConflict(RequestKey key, Invoice first) implements BookReply {}
}

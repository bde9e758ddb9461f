package dev.troupe.transactions.outbox;

import dev.troupe.core.runner.Call;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.offsets.Offsets;
import dev.troupe.transactions.outbox.OffsetTracker.Checkpoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.persistence.query.EventEnvelope;

/**
 * The messages in memory: a FIFO queue per key, of which only the head is in flight. A queue is
 * <em>stuck</em> if its head has failed or stalls, or if it waits behind a dead letter.
 */
final class Backlog {

  /**
   * Where a message is in the journal.
   *
   * @param cursor after its envelope
   * @param checkpoint from which it is found again after a crash
   */
  record Position(Cursor cursor, Checkpoint checkpoint) {
    static final Comparator<Position> ORDER =
        Comparator.comparing(Position::cursor, Cursor::compare);

    /** Returns a position that is read out of order, so its checkpoint evicts no settlement. */
    static Position of(Cursor cursor) {
      return new Position(cursor, new Checkpoint(Offsets.text(cursor.resumeAfter()), 0));
    }
  }

  /** A queued message. */
  static final class Item {
    QueuedMessage message;

    /** Empty if the message is part of the outbox's own state. */
    final Optional<Position> position;

    /**
     * The event, until the payload function has succeeded for it. The message has no payload then.
     */
    volatile Optional<EventEnvelope> unmapped = Optional.empty();

    /** Why the last attempt did not reach the receiver, or could not become a dead letter. */
    Optional<String> problem = Optional.empty();

    /** Why it is a dead letter, until that is persisted. */
    Optional<String> undeliverable = Optional.empty();

    boolean hasFailed;

    /** Whether it is retried indefinitely, so that an operator may drop it like a dead letter. */
    boolean isDroppable;

    int attempts;

    /** Whether the payload function has succeeded for this item, whatever the state says. */
    boolean isMapped;

    /** The call of the payload function, until the actor has its result. */
    Optional<Call<?>> mapping = Optional.empty();

    /** When its open send or mapping started, on the monotonic clock. */
    volatile OptionalLong busySince = OptionalLong.empty();

    Item(QueuedMessage message, Optional<Position> position) {
      this.message = message;
      this.position = position;
    }

    Item mappedTo(String payload) {
      message = message.withPayload(payload);
      unmapped = Optional.empty();
      problem = Optional.empty();
      isMapped = true;
      isDroppable = false;
      return this;
    }

    boolean isBusyFor(Duration time, long now) {
      return now - busySince.orElse(now) >= time.toNanos();
    }
  }

  private final SortedMap<String, Deque<Item>> byKey = new TreeMap<>();
  private final SortedSet<String> stuck = new TreeSet<>();
  private final Deque<Item> firstAttempts = new ArrayDeque<>();

  /** Fewest attempts first, so that a message that failed once does not wait for hopeless ones. */
  private final PriorityQueue<Item> retries =
      new PriorityQueue<>(Comparator.comparingInt(it -> it.attempts));

  private final TreeMap<Position, Item> unsettled = new TreeMap<>(Position.ORDER);

  private int size;
  private int stuckSize;

  /** Puts the redriven messages of a key before those that are not in the outbox's own state. */
  void redrive(String key, List<QueuedMessage> messages) {
    var later = new ArrayList<Item>();
    while (byKey.containsKey(key)) {
      later.add(removeHead(key));
    }
    messages.forEach(message -> add(new Item(message, Optional.empty()), false));
    later.forEach(item -> add(item, false));
  }

  /**
   * @param isBlocked whether its key has a dead letter
   */
  void add(Item item, boolean isBlocked) {
    String key = item.message.key();
    if (!byKey.containsKey(key)) {
      byKey.put(key, new ArrayDeque<>());
      if (isBlocked) {
        stuck.add(key);
      } else {
        ready(item);
      }
    }
    byKey.get(key).add(item);
    item.position.ifPresent(it -> unsettled.put(it, item));
    size++;
    stuckSize += isStuck(key) ? 1 : 0;
  }

  /** Makes the head of a queue ready to be sent, unless it is being mapped. */
  void ready(Item head) {
    if (head.mapping.isEmpty()) {
      firstAttempts.add(head);
    }
  }

  boolean contains(Item item) {
    return isHead(item) || item.position.map(unsettled::get).filter(item::equals).isPresent();
  }

  List<Item> heads() {
    return byKey.values().stream().map(Deque::element).toList();
  }

  /** Removes an item that is not ready to be sent, and makes no other ready. */
  void remove(Item item) {
    byKey.get(item.message.key()).remove(item);
    untrack(item);
  }

  Optional<Item> nextFirstAttempt(boolean isNewest) {
    return Optional.ofNullable(isNewest ? firstAttempts.pollLast() : firstAttempts.poll());
  }

  boolean hasRetries() {
    return !retries.isEmpty();
  }

  Item nextRetry() {
    return retries.remove();
  }

  Optional<Item> head(String key) {
    return Optional.ofNullable(byKey.get(key)).map(Deque::element);
  }

  boolean isHead(Item item) {
    return head(item.message.key()).filter(item::equals).isPresent();
  }

  boolean isStuck(String key) {
    return stuck.contains(key);
  }

  void markStuck(Item head) {
    if (stuck.add(head.message.key())) {
      stuckSize += size(head.message.key());
    }
  }

  /** Makes the head of a queue ready to be sent again. */
  void retry(Item item) {
    retries.add(item);
  }

  /** Removes an acknowledged or dropped head, and makes the next item of its key ready. */
  void acknowledge(Item item) {
    String key = item.message.key();
    if (item.isDroppable) {
      retries.remove(item);
    }
    removeHead(key);
    if (stuck.remove(key)) {
      stuckSize -= size(key);
    }
    head(key).ifPresent(this::ready);
  }

  Item removeHead(String key) {
    return untrack(byKey.get(key).removeFirst());
  }

  /** Removes the items behind the head that the journal still has, and returns them in order. */
  List<Item> removeTail(String key) {
    var tail = new ArrayList<Item>();
    while (size(key) > 1 && byKey.get(key).getLast().position.isPresent()) {
      tail.add(untrack(byKey.get(key).removeLast()));
    }
    return tail.reversed();
  }

  private Item untrack(Item item) {
    String key = item.message.key();
    item.position.ifPresent(unsettled::remove);
    size--;
    stuckSize -= isStuck(key) ? 1 : 0;
    if (byKey.get(key).isEmpty()) {
      byKey.remove(key);
      stuck.remove(key);
    }
    return item;
  }

  /** Returns the unsettled item that comes first in the journal. */
  Optional<Item> oldest() {
    return unsettled.values().stream().findFirst();
  }

  /** Returns the {@link Item#problem} of one stuck queue. */
  Optional<String> problem() {
    return stuck.stream().flatMap(key -> byKey.get(key).element().problem.stream()).findFirst();
  }

  int size() {
    return size;
  }

  int size(String key) {
    return byKey.containsKey(key) ? byKey.get(key).size() : 0;
  }

  /** Returns the number of items in the queues that are not stuck. */
  int flowing() {
    return size - stuckSize;
  }
}

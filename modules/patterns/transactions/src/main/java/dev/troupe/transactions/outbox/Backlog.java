package dev.troupe.transactions.outbox;

import dev.troupe.transactions.outbox.OffsetTracker.Checkpoint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.persistence.query.EventEnvelope;

/** The messages that wait to be sent: a FIFO queue per key, of which only the head is in flight. */
final class Backlog {

  /** A queued message. */
  static final class Item {
    QueuedMessage message;

    /** Where to find the message after a crash; empty if it is part of the outbox's own state. */
    final Optional<Checkpoint> checkpoint;

    /** The event, as long as the payload function fails for it. The message has no payload then. */
    Optional<EventEnvelope> unmapped = Optional.empty();

    /** Why the payload function failed in the last attempt, if it did. */
    Optional<String> problem = Optional.empty();

    int attempts;

    Item(QueuedMessage message, Optional<Checkpoint> checkpoint) {
      this.message = message;
      this.checkpoint = checkpoint;
    }
  }

  private final SortedMap<String, Deque<Item>> byKey = new TreeMap<>();

  /** Keys whose head is neither in flight nor waiting for a retry. */
  private final Deque<String> ready = new ArrayDeque<>();

  /** The items with a checkpoint, in reading order. */
  private final SequencedSet<Item> unsettled = new LinkedHashSet<>();

  private int size;

  /** Adds a message that was redriven from the outbox's own state. */
  void addRedriven(QueuedMessage message) {
    add(new Item(message, Optional.empty()));
  }

  void add(Item item) {
    size++;
    item.checkpoint.ifPresent(checkpoint -> unsettled.add(item));
    String key = item.message.key();
    if (!byKey.containsKey(key)) {
      byKey.put(key, new ArrayDeque<>());
      ready.add(key);
    }
    byKey.get(key).add(item);
  }

  /** Returns the next item to send, which counts as in flight from now on. */
  Optional<Item> next() {
    return ready.isEmpty() ? Optional.empty() : Optional.of(byKey.get(ready.remove()).element());
  }

  boolean isHead(Item item) {
    Deque<Item> queue = byKey.get(item.message.key());
    return queue != null && queue.element() == item;
  }

  /** Makes the head of a queue ready to be sent again. */
  void retry(Item item) {
    ready.add(item.message.key());
  }

  /** Removes an acknowledged head, and makes the next item of its key ready. */
  void acknowledge(Item item) {
    Deque<Item> queue = byKey.get(item.message.key());
    untrack(queue.remove());
    if (queue.isEmpty()) {
      byKey.remove(item.message.key());
    } else {
      ready.add(item.message.key());
    }
  }

  /**
   * Removes the whole queue of a head that has become a dead letter.
   *
   * @return the items behind the head that are not yet part of the outbox's own state
   */
  List<Item> removeQueue(Item head) {
    Deque<Item> queue = byKey.remove(head.message.key());
    queue.forEach(this::untrack);
    return queue.stream().skip(1).filter(item -> item.checkpoint.isPresent()).toList();
  }

  private void untrack(Item item) {
    size--;
    unsettled.remove(item);
  }

  /** Returns the unsettled item that was read first. */
  Optional<Item> oldest() {
    return unsettled.stream().findFirst();
  }

  /** Returns a failure of the payload function that currently blocks a key. */
  Optional<String> problem() {
    return byKey.values().stream().flatMap(queue -> queue.element().problem.stream()).findFirst();
  }

  int size() {
    return size;
  }
}

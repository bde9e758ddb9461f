package dev.troupe.transactions.outbox;

import dev.troupe.transactions.offsets.UnreadableEvents;
import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.outbox.OutboxState.Died;
import dev.troupe.transactions.outbox.OutboxState.Event;
import dev.troupe.transactions.outbox.OutboxState.Followed;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Moves dead letters and the messages behind them from the backlog into the outbox's own state, in
 * writes that are small enough for the journal.
 */
final class DeadLetterWriter {

  private static final int MAX_ITEMS = 50;
  private static final int MAX_BYTES = 32_000;

  /** The cluster journal takes 8 MiB in one write. */
  private static final int MAX_ITEM_BYTES = 8_000_000;

  private final Backlog backlog;
  private final MessageMapper mapper;
  private final SequencedSet<String> keys = new LinkedHashSet<>();

  DeadLetterWriter(Backlog backlog, MessageMapper mapper) {
    this.backlog = backlog;
    this.mapper = mapper;
  }

  /** Adds a key whose queue starts with an undeliverable item, or waits behind a dead letter. */
  void add(String key) {
    keys.add(key);
  }

  void remove(String key) {
    keys.remove(key);
  }

  boolean hasWork() {
    return !keys.isEmpty();
  }

  /** An item that cannot be stored stays in the backlog, and so in the journal. */
  boolean canStore(Item item) {
    return item.mapping.isEmpty()
        && item.unmapped.filter(UnreadableEvents::isUnreadable).isEmpty()
        && bytes(item) <= MAX_ITEM_BYTES;
  }

  private int bytes(Item item) {
    String stored =
        item.unmapped
            .map(it -> mapper.store(item.message, it).bytes())
            .orElseGet(item.message::payload);
    return stored.getBytes(StandardCharsets.UTF_8).length
        + 3 * item.message.key().length()
        + item.undeliverable.orElse("").length();
  }

  /** Removes the items of one write from the backlog, and returns their events. */
  List<Event> take(Instant now) {
    var events = new ArrayList<Event>();
    for (int items = 0, bytes = 0; hasWork() && items < MAX_ITEMS && bytes < MAX_BYTES; ) {
      String key = keys.removeFirst();
      if (backlog.head(key).filter(this::canStore).isEmpty()) {
        continue;
      }
      Item item = backlog.removeHead(key);
      events.add(
          item.undeliverable
              .<Event>map(reason -> new Died(item.message, reason, item.attempts, now))
              .orElseGet(() -> new Followed(List.of(item.message))));
      item.unmapped.ifPresent(event -> events.add(mapper.store(item.message, event)));
      while (backlog.head(key).filter(it -> it.position.isEmpty()).isPresent()) {
        backlog.removeHead(key); // it was redriven, so the state has it already
      }
      keys.add(key);
      items++;
      bytes += bytes(item);
    }
    return events;
  }
}

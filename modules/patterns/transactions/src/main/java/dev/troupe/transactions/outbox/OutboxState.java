package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.outbox.Outbox.DeadLetter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.persistence.typed.SnapshotAdapter;

/**
 * The persistent state of an outbox: its offset, and the dead letters with the messages queued
 * behind them. Mutable; owned by one actor. The names of the nested records are a stored format.
 *
 * <p>A message is <em>settled</em> when it was acknowledged or has become part of this state.
 * Invariant: every message up to the offset is settled. Messages after the offset may be settled
 * too; they settle in order per key, so one sequence number per key records which. That entry is
 * removed once the offset has passed the message, because it is never read again.
 */
final class OutboxState {

  sealed interface Event extends Wire {}

  /**
   * The outbox has made progress.
   *
   * @param offset all messages up to this offset are settled
   * @param unneeded the first {@code unneeded} messages that were settled lie before the offset
   * @param sent the messages acknowledged since the last such event, in order
   */
  record Advanced(String offset, long unneeded, List<Sent> sent) implements Event {}

  record Sent(String key, long sequence) {}

  /** The message has become a dead letter, and blocks its key. */
  record Died(Message message, String why, int attempts, Instant at) implements Event {}

  /** These messages are queued behind the dead letters of their keys. */
  record Followed(List<Message> messages) implements Event {}

  /**
   * A queued message has no payload, because the payload function failed. Holds the serialized
   * event, so that the function can be applied again.
   *
   * @param bytes in Base64
   */
  record Unmapped(
      Message placeholder,
      String persistenceId,
      String offset,
      int serializerId,
      String manifest,
      String bytes)
      implements Event {}

  /**
   * The key is unblocked: its dead letter was either redriven or dropped.
   *
   * @param dropped the reason for dropping it; empty if it was redriven
   */
  record Revived(String key, String dropped) implements Event {
    boolean isDrop() {
      return !dropped.isEmpty();
    }
  }

  /** All dead letters were redriven. */
  record AllRedriven() implements Event {}

  /**
   * @param count how many messages were ever settled
   * @param settled in the order in which they were settled
   * @param unmapped absent in version 1
   */
  record Snapshot(
      String offset,
      long count,
      long sent,
      List<Settled> settled,
      SortedMap<String, Lane> lanes,
      List<Unmapped> unmapped)
      implements Wire {

    Snapshot {
      unmapped = unmapped == null ? List.of() : unmapped;
    }
  }

  /**
   * The last settled message of a key.
   *
   * @param number its position in the order in which messages were settled
   */
  record Settled(String key, long sequence, long number) {}

  /**
   * The dead-letter queue of one key. Unrelated to the lanes of {@link Outbox#start}.
   *
   * @param death why the first message is a dead letter; empty while the queue is being redriven
   */
  record Lane(List<Message> messages, Optional<Death> death) {}

  record Death(String why, int attempts, Instant at) {}

  private String offset = "";
  private long count;
  private long sent;
  private final SequencedMap<String, Settled> settled = new LinkedHashMap<>();
  private final TreeMap<String, Lane> queues = new TreeMap<>();
  private final SequencedMap<RequestKey, Unmapped> unmapped = new LinkedHashMap<>();

  OutboxState apply(Event event) {
    switch (event) {
      case Advanced now -> {
        now.sent().forEach(this::sent);
        offset = now.offset();
        while (!settled.isEmpty() && settled.firstEntry().getValue().number() <= now.unneeded()) {
          settled.pollFirstEntry();
        }
      }
      case Died(Message message, String reason, int attempts, Instant at) -> {
        Lane queue = queues.get(message.key());
        List<Message> messages = queue == null ? new ArrayList<>() : queue.messages();
        if (queue == null) {
          messages.add(message);
          settle(message.key(), message.sequence());
        }
        queues.put(message.key(), new Lane(messages, Optional.of(new Death(reason, attempts, at))));
      }
      case Followed(List<Message> messages) ->
          messages.forEach(
              message -> {
                queues.get(message.key()).messages().add(message);
                settle(message.key(), message.sequence());
              });
      case Unmapped stored -> unmapped.put(stored.placeholder().id(), stored);
      case Revived revived -> {
        if (revived.isDrop()) {
          removeHead(revived.key());
        }
        unblock(revived.key());
      }
      case AllRedriven() -> List.copyOf(queues.keySet()).forEach(this::unblock);
    }
    return this;
  }

  private void sent(Sent message) {
    sent++;
    settle(message.key(), message.sequence());
    Lane queue = queues.get(message.key());
    if (queue != null && queue.messages().getFirst().sequence() == message.sequence()) {
      removeHead(message.key());
      unblock(message.key());
    }
  }

  private void removeHead(String key) {
    unmapped.remove(queues.get(key).messages().removeFirst().id());
  }

  private void unblock(String key) {
    List<Message> messages = queues.remove(key).messages();
    if (!messages.isEmpty()) {
      queues.put(key, new Lane(messages, Optional.empty()));
    }
  }

  private void settle(String key, long sequence) {
    Settled before = settled.get(key);
    long last = before == null ? sequence : Math.max(before.sequence(), sequence);
    settled.putLast(key, new Settled(key, last, ++count));
  }

  String offset() {
    return offset;
  }

  /** Returns how many messages were ever settled. */
  long count() {
    return count;
  }

  long sent() {
    return sent;
  }

  boolean isSettled(Message message) {
    Settled last = settled.get(message.key());
    return last != null && message.sequence() <= last.sequence();
  }

  /** Returns whether the key has a dead letter. */
  boolean isBlocked(String key) {
    return queues.containsKey(key) && queues.get(key).death().isPresent();
  }

  /** Returns the number of dead letters and of messages behind them. */
  int blocked() {
    return queues.values().stream()
        .filter(queue -> queue.death().isPresent())
        .mapToInt(queue -> queue.messages().size())
        .sum();
  }

  /** Returns the dead-letter queue of a key. */
  List<Message> messages(String key) {
    return queues.containsKey(key) ? List.copyOf(queues.get(key).messages()) : List.of();
  }

  /** Returns the messages that were redriven and are not acknowledged yet. */
  List<Message> redriven() {
    return queues.values().stream()
        .filter(queue -> queue.death().isEmpty())
        .flatMap(queue -> queue.messages().stream())
        .toList();
  }

  /** Returns the stored event of a message that has no payload. */
  Optional<Unmapped> unmapped(Message message) {
    return Optional.ofNullable(unmapped.get(message.id()));
  }

  /** Returns the dead letters, sorted by key. */
  List<DeadLetter> deadLetters() {
    var letters = new ArrayList<DeadLetter>();
    for (Lane queue : queues.values()) {
      queue
          .death()
          .map(
              death ->
                  new DeadLetter(
                      queue.messages().getFirst(),
                      death.why(),
                      death.attempts(),
                      death.at(),
                      queue.messages().size() - 1))
          .ifPresent(letters::add);
    }
    return letters;
  }

  /** Converts between the mutable state and its snapshot. */
  static final class Snapshots implements SnapshotAdapter<OutboxState> {

    @Override
    public Object toJournal(OutboxState state) {
      return new Snapshot(
          state.offset,
          state.count,
          state.sent,
          List.copyOf(state.settled.values()),
          copy(state.queues),
          List.copyOf(state.unmapped.values()));
    }

    @Override
    public OutboxState fromJournal(Object from) {
      var snapshot = (Snapshot) from;
      var state = new OutboxState();
      state.offset = snapshot.offset();
      state.count = snapshot.count();
      state.sent = snapshot.sent();
      snapshot.settled().forEach(it -> state.settled.put(it.key(), it));
      state.queues.putAll(copy(snapshot.lanes()));
      snapshot.unmapped().forEach(state::apply);
      return state;
    }

    private static SortedMap<String, Lane> copy(SortedMap<String, Lane> queues) {
      var copy = new TreeMap<>(queues);
      copy.replaceAll((key, queue) -> new Lane(new ArrayList<>(queue.messages()), queue.death()));
      return copy;
    }
  }
}

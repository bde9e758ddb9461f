package dev.troupe.transactions.outbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The persistent state of an outbox: its offset, and the dead letters with the messages queued
 * behind them. Mutable; owned by one actor. The class names of the events and of the snapshot are a
 * stored format, and so are the field names, given by {@code JsonProperty} where they differ.
 *
 * <p>A message is <em>settled</em> when it was acknowledged or has become part of this state.
 * Invariant: every message up to the offset is settled. Messages after the offset may be settled
 * too, and must be skipped when they are read again after a restart. They settle in order per key,
 * so the last {@link Settlement} of each key records which. Settlements are numbered, and evicted
 * by number once the offset has passed their messages, which are then never read again.
 */
final class OutboxState {

  sealed interface Event extends Wire {}

  /**
   * The outbox has made progress.
   *
   * @param offset all messages up to this offset are settled; empty before the first event
   * @param evictTo the settlements up to this number concern messages up to the offset
   * @param sent the messages acknowledged since the last such event, in order
   * @param readTo no message after this offset is settled; absent before version 3
   * @param upgradedAt present once, when a state from before version 3 is first recovered
   * @param longKeysSince release 0.5 has sent no message from this date on. It ignores and omits
   *     the field, so a rollback clears it
   */
  record Advanced(
      String offset,
      @JsonProperty("unneeded") long evictTo,
      List<Sent> sent,
      Optional<String> readTo,
      @JsonInclude(Include.NON_ABSENT) Optional<Instant> upgradedAt,
      @JsonInclude(Include.NON_ABSENT) Optional<Instant> longKeysSince)
      implements Event {
    Advanced {
      readTo = Objects.requireNonNullElse(readTo, Optional.empty());
      longKeysSince = Objects.requireNonNullElse(longKeysSince, Optional.empty());
      upgradedAt = Objects.requireNonNullElse(upgradedAt, Optional.empty());
    }

    Advanced(String offset, long evictTo, List<Sent> sent, Optional<String> readTo) {
      this(offset, evictTo, sent, readTo, Optional.empty(), Optional.empty());
    }

    Advanced withLongKeysSince(Instant date) {
      return new Advanced(offset, evictTo, sent, readTo, upgradedAt, Optional.of(date));
    }
  }

  /** An acknowledged message. */
  record Sent(String key, long sequence, int part) {}

  /** The message was dead-lettered, and blocks its key. */
  record Died(QueuedMessage message, @JsonProperty("why") String reason, int attempts, Instant at)
      implements Event {}

  /** These messages were queued behind the dead letters of their keys. */
  record Followed(List<QueuedMessage> messages) implements Event {}

  /**
   * A queued message has no payload, because the payload function failed. Holds the serialized
   * event, so that the function can be applied again.
   *
   * @param bytes in Base64
   */
  record Unmapped(
      QueuedMessage placeholder,
      String persistenceId,
      String offset,
      int serializerId,
      String manifest,
      String bytes)
      implements Event {}

  /**
   * The stored form of two events that unblock a key: {@link #redriven} and {@link #dropped}.
   *
   * @param dropReason empty for a redrive
   */
  record Revived(String key, @JsonProperty("dropped") String dropReason) implements Event {

    /** The dead letter is to be sent again. */
    static Revived redriven(String key) {
      return new Revived(key, "");
    }

    /** The dead letter was discarded, for a reason that is not empty. */
    static Revived dropped(String key, String reason) {
      return new Revived(key, reason);
    }

    private boolean dropsDeadLetter() {
      return !dropReason.isEmpty();
    }
  }

  /** All dead letters were redriven. */
  record AllRedriven() implements Event {}

  /**
   * @param settlements the number of the last settlement
   * @param settled the settlements that are not evicted yet, by number
   * @param unmapped absent in version 1
   * @param readTo absent before version 3
   */
  record Snapshot(
      String offset,
      @JsonProperty("count") long settlements,
      long sent,
      List<Settlement> settled,
      @JsonProperty("lanes") SortedMap<String, DeadLetterQueue> queues,
      List<Unmapped> unmapped,
      Optional<String> readTo,
      @JsonInclude(Include.NON_ABSENT) Optional<Instant> upgradedAt,
      @JsonInclude(Include.NON_ABSENT) Optional<Instant> longKeysSince)
      implements Wire {
    Snapshot {
      longKeysSince = Objects.requireNonNullElse(longKeysSince, Optional.empty());
      upgradedAt = Objects.requireNonNullElse(upgradedAt, Optional.empty());
      unmapped = Objects.requireNonNullElse(unmapped, List.of());
      readTo = Objects.requireNonNullElse(readTo, Optional.empty());
    }
  }

  /**
   * Records that the messages of a key are settled up to a sequence number.
   *
   * @param key as in {@link QueuedMessage#id}, so each part of split events has its own
   */
  record Settlement(String key, long sequence, long number) {}

  /**
   * A dead letter, followed by the later messages of its key.
   *
   * @param failure of the first message; empty while the queue is being redriven
   */
  record DeadLetterQueue(
      List<QueuedMessage> messages, @JsonProperty("death") Optional<Failure> failure) {
    DeadLetterQueue copy() {
      return new DeadLetterQueue(new ArrayList<>(messages), failure);
    }
  }

  /** Why and when a message became a dead letter. */
  record Failure(@JsonProperty("why") String reason, int attempts, Instant at) {}

  private boolean isNew = true;
  private String offset = "";
  private Optional<String> readTo = Optional.of("");
  private Optional<Instant> upgradedAt = Optional.empty();
  private Optional<Instant> longKeysSince = Optional.of(Instant.EPOCH);
  private long settlements;
  private long sent;
  private int storedMessages;
  private final SequencedMap<String, Settlement> settled = new LinkedHashMap<>();
  private final TreeMap<String, DeadLetterQueue> queues = new TreeMap<>();
  private final SequencedMap<RequestKey, Unmapped> unmapped = new LinkedHashMap<>();

  /** Returns whether the outbox has never stored anything. */
  boolean isNew() {
    return isNew;
  }

  OutboxState apply(Event event) {
    isNew = false;
    switch (event) {
      case Advanced progress -> {
        progress.sent().forEach(this::acknowledge);
        offset = progress.offset();
        readTo = progress.readTo();
        longKeysSince = progress.longKeysSince();
        upgradedAt = upgradedAt.or(progress::upgradedAt);
        while (!settled.isEmpty()
            && settled.firstEntry().getValue().number() <= progress.evictTo()) {
          settled.pollFirstEntry();
        }
      }
      case Died(QueuedMessage message, String reason, int attempts, Instant at) -> {
        DeadLetterQueue redriven = queues.get(message.key());
        // A redriven message that fails again is already the head of its queue, and settled.
        List<QueuedMessage> messages = redriven == null ? new ArrayList<>() : redriven.messages();
        if (redriven == null) {
          messages.add(message);
          storedMessages++;
          settle(message.id());
        }
        var failure = new Failure(reason, attempts, at);
        queues.put(message.key(), new DeadLetterQueue(messages, Optional.of(failure)));
      }
      case Followed(List<QueuedMessage> messages) ->
          messages.forEach(
              message -> {
                queues.get(message.key()).messages().add(message);
                storedMessages++;
                settle(message.id());
              });
      case Unmapped stored -> unmapped.put(stored.placeholder().id(), stored);
      case Revived unblocked -> {
        if (unblocked.dropsDeadLetter()) {
          removeHead(unblocked.key());
        }
        unblock(unblocked.key());
      }
      case AllRedriven() -> List.copyOf(queues.keySet()).forEach(this::unblock);
    }
    return this;
  }

  private void acknowledge(Sent message) {
    sent++;
    RequestKey id = QueuedMessage.id(message.key(), message.sequence(), message.part());
    DeadLetterQueue redriven = queues.get(message.key());
    if (redriven != null && redriven.messages().getFirst().id().equals(id)) {
      // It was settled when it joined the queue, but OffsetTracker numbers every acknowledgement.
      settlements++;
      removeHead(message.key());
      unblock(message.key());
    } else {
      settle(id);
    }
  }

  /** After a reset of the offset, a queue can contain a message twice. */
  private void removeHead(String key) {
    List<QueuedMessage> messages = queues.get(key).messages();
    RequestKey id = messages.removeFirst().id();
    storedMessages--;
    if (unmapped.containsKey(id) && messages.stream().noneMatch(it -> it.id().equals(id))) {
      unmapped.remove(id);
    }
  }

  private void unblock(String key) {
    List<QueuedMessage> messages = queues.remove(key).messages();
    if (!messages.isEmpty()) {
      queues.put(key, new DeadLetterQueue(messages, Optional.empty()));
    }
  }

  private void settle(RequestKey id) {
    settled.putLast(id.client(), new Settlement(id.client(), id.sequence(), ++settlements));
  }

  String offset() {
    return offset;
  }

  /** See {@link Advanced#longKeysSince}. */
  Optional<Instant> longKeysSince() {
    return longKeysSince;
  }

  /** See {@link Advanced#readTo}. */
  Optional<String> readTo() {
    return readTo;
  }

  /** Returns whether this state is from before version 3, and {@link #upgrade} is still due. */
  boolean needsUpgrade() {
    return readTo.isEmpty() && upgradedAt.isEmpty();
  }

  /** Returns the event that records the time of the upgrade, and changes nothing else. */
  Advanced upgrade(Instant now) {
    return new Advanced(offset, 0, List.of(), readTo, Optional.of(now), longKeysSince);
  }

  /** Returns whether version 0.2 may have sent this message. */
  boolean predatesUpgrade(QueuedMessage message) {
    return upgradedAt.filter(message.at()::isBefore).isPresent();
  }

  /** Returns the number of the last settlement. */
  long settlements() {
    return settlements;
  }

  /** Returns how many messages were ever acknowledged. */
  long sent() {
    return sent;
  }

  boolean isSettled(QueuedMessage message) {
    Settlement last = settled.get(message.id().client());
    return last != null && message.sequence() <= last.sequence();
  }

  /** Returns whether the key has a dead letter. */
  boolean isBlocked(String key) {
    return queues.containsKey(key) && queues.get(key).failure().isPresent();
  }

  /** Returns the blocked key, given itself or the key under which its dead letter is published. */
  Optional<String> blockedKey(String key) {
    return isBlocked(key)
        ? Optional.of(key)
        : blockedKeys().stream()
            .filter(it -> queues.get(it).messages().getFirst().id().client().equals(key))
            .findFirst();
  }

  /** Returns the keys that have a dead letter, sorted. */
  List<String> blockedKeys() {
    return queues.keySet().stream().filter(this::isBlocked).toList();
  }

  /** Returns the keys whose dead letters are older than this age. */
  List<String> expiredKeys(Instant now, Duration age) {
    return blockedKeys().stream()
        .filter(
            it ->
                Duration.between(queues.get(it).failure().orElseThrow().at(), now).compareTo(age)
                    > 0)
        .toList();
  }

  /** Returns the number of messages in all queues, blocked or redriven. */
  int storedMessages() {
    return storedMessages;
  }

  /** Returns the number of dead letters and of messages behind them. */
  int blockedMessages() {
    return queues.values().stream()
        .filter(queue -> queue.failure().isPresent())
        .mapToInt(queue -> queue.messages().size())
        .sum();
  }

  /** Returns copies of the queues that a dead letter blocks, from a key on, sorted by key. */
  List<DeadLetterQueue> blockedQueues(String from, int limit) {
    return queues.tailMap(from).keySet().stream()
        .filter(this::isBlocked)
        .limit(limit)
        .map(key -> queues.get(key).copy())
        .toList();
  }

  /** Returns the dead-letter queue of a key. */
  List<QueuedMessage> messages(String key) {
    return queues.containsKey(key) ? List.copyOf(queues.get(key).messages()) : List.of();
  }

  /** Returns the messages that were redriven and are not acknowledged yet. */
  List<QueuedMessage> redriven() {
    return queues.values().stream()
        .filter(queue -> queue.failure().isEmpty())
        .flatMap(queue -> queue.messages().stream())
        .toList();
  }

  /** Returns the stored event of a message that has no payload. */
  Optional<Unmapped> unmapped(QueuedMessage message) {
    return Optional.ofNullable(unmapped.get(message.id()));
  }

  Snapshot snapshot() {
    return new Snapshot(
        offset,
        settlements,
        sent,
        List.copyOf(settled.values()),
        copy(queues),
        List.copyOf(unmapped.values()),
        readTo,
        upgradedAt,
        longKeysSince);
  }

  static OutboxState restore(Snapshot snapshot) {
    var state = new OutboxState();
    state.isNew = false;
    state.offset = snapshot.offset();
    state.readTo = snapshot.readTo();
    state.longKeysSince = snapshot.longKeysSince();
    state.upgradedAt = snapshot.upgradedAt();
    state.settlements = snapshot.settlements();
    state.sent = snapshot.sent();
    snapshot.settled().forEach(it -> state.settled.put(it.key(), it));
    state.queues.putAll(copy(snapshot.queues()));
    state.queues.values().forEach(it -> state.storedMessages += it.messages().size());
    snapshot.unmapped().forEach(state::apply);
    return state;
  }

  private static SortedMap<String, DeadLetterQueue> copy(
      SortedMap<String, DeadLetterQueue> queues) {
    var copy = new TreeMap<>(queues);
    copy.replaceAll((key, queue) -> queue.copy());
    return copy;
  }
}

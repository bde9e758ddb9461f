package dev.troupe.transactions.outbox;

import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.outbox.Backlog.Position;
import dev.troupe.transactions.outbox.OutboxState.Advanced;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides where the messages that were read wait, and when to read more. Used by one actor, and
 * created again at every recovery.
 */
final class Intake {
  private static final Duration STALLED_AFTER = Duration.ofSeconds(5);

  final Backlog backlog = new Backlog();
  final OffsetTracker tracker;
  final DeadLetterWriter deadLetters;

  private final OutboxState state;
  private final int maxWaiting;
  private final MessageMapper mapper;
  private final Mappings mappings;
  private final JournalReader reader;
  private final Overflow overflow;

  /** Keys that have failed since the last acknowledgement. Many mean that the receiver is down. */
  private int failedInARow;

  /** The timestamp of the last event read, or the time since which reading fails. */
  private Instant readUntil;

  Intake(
      OutboxState state,
      int maxWaiting,
      MessageMapper mapper,
      Mappings mappings,
      JournalReader reader,
      Overflow overflow) {
    this.state = state;
    this.maxWaiting = maxWaiting;
    this.mapper = mapper;
    this.mappings = mappings;
    this.reader = reader;
    this.overflow = overflow;
    this.tracker = new OffsetTracker(state);
    this.deadLetters = new DeadLetterWriter(backlog, mapper);
    state.redriven().forEach(it -> backlog.add(new Item(it, Optional.empty()), false));
  }

  /** Processes a signal of the main stream, and returns false if that has stopped. */
  boolean read(JournalReader.Signal signal, Instant now) {
    if (reader.problem().isEmpty() && !reader.isPaused()) {
      readUntil = now;
    }
    return reader.handle(
        signal,
        (keyed, cursor) -> {
          var event = keyed.event();
          readUntil = Instant.ofEpochMilli(event.timestamp());
          mapper
              .item(event, keyed.key(), new Position(cursor, tracker.read(cursor, state)))
              .filter(item -> !tracker.isSettled(item.message, event.offset(), state))
              .ifPresent(this::add);
        });
  }

  private void add(Item item) {
    String key = item.message.key();
    if (overflow.keys().contains(key) || !isFlowing(key) && isMemoryFull()) {
      overflow.add(item);
    } else {
      enqueue(item);
    }
  }

  void enqueue(Item item) {
    String key = item.message.key();
    mappings.startIfUnmapped(item, state);
    if (state.isBlocked(key)) {
      backlog.add(item, true);
      deadLetters.add(key);
    } else {
      backlog.add(item, false);
    }
  }

  /**
   * Applies the result of a payload function, and returns its failure if that counts as an attempt.
   * An item that is not next for its key is mapped again when it is.
   */
  Optional<Throwable> mapped(Mappings.Result result) {
    Item item = result.item();
    if (!backlog.contains(item)) {
      return Optional.empty();
    }
    boolean isBlocked = state.isBlocked(item.message.key());
    boolean isNext = backlog.isHead(item) && !isBlocked;
    if (isBlocked) {
      deadLetters.add(item.message.key());
    }
    if (result.failure().isPresent()) {
      return result.failure().filter(it -> isNext);
    }
    if (result.payload().isPresent()) {
      item.mappedTo(result.payload().get());
      if (isNext) {
        backlog.ready(item);
      }
    } else if (!isNext) {
      backlog.remove(item);
    } else if (item.hasFailed || item.position.isEmpty()) {
      acknowledged(item); // An event that is skipped after a failure counts as sent.
    } else {
      backlog.acknowledge(item);
    }
    return Optional.empty();
  }

  boolean isFlowing(String key) {
    return !backlog.isStuck(key) && !state.isBlocked(key);
  }

  private boolean isMemoryFull() {
    return backlog.size() + state.storedMessages() >= maxWaiting;
  }

  /** The overflow gets only half of the capacity, so that it does not hold up new events. */
  void requestMore() {
    if (backlog.flowing() < maxWaiting && failedInARow < maxWaiting) {
      reader.requestMore();
    }
    if (backlog.flowing() <= maxWaiting / 2) {
      overflow.requestMore();
    }
  }

  void acknowledged(Item item) {
    failedInARow = 0;
    backlog.acknowledge(item);
    tracker.acknowledged(item.message);
  }

  void failed(Item item) {
    failedInARow += item.hasFailed ? 0 : 1;
    item.hasFailed = true;
    stuck(item);
  }

  /** Keeps the messages behind a call that hangs from filling the memory that other keys need. */
  void detectStalls(long now) {
    backlog.heads().stream().filter(it -> it.isBusyFor(STALLED_AFTER, now)).forEach(this::stuck);
  }

  private void stuck(Item item) {
    backlog.markStuck(item);
    overflow.pause(item.message.key());
    if (isMemoryFull()) {
      backlog.removeTail(item.message.key()).forEach(overflow::add);
    }
  }

  void unblocked(String key) {
    failedInARow = Math.max(0, Math.min(failedInARow, maxWaiting) - 1);
    deadLetters.remove(key);
    backlog.redrive(key, state.messages(key));
  }

  Advanced takeProgress() {
    var unsettled =
        Stream.concat(
            backlog.oldest().flatMap(it -> it.position).stream(), overflow.oldest().stream());
    return tracker.takeProgress(unsettled.min(Position.ORDER).map(Position::checkpoint));
  }

  boolean isIdle() {
    return backlog.size() == 0 && tracker.unsaved() == 0 && overflow.keys().isEmpty();
  }

  /** Returns the number of a key's messages that are not in the outbox's own state. */
  int size(String key) {
    return backlog.size(key) + overflow.size(key);
  }

  OutboxProtocol.Metrics metrics(int inFlight, Instant now) {
    var overflowing = overflow.keys().stream().filter(key -> !state.isBlocked(key)).toList();
    var unread =
        reader
            .problem()
            .or(overflow::problem)
            .or(
                () ->
                    Optional.of("troupe.outbox.max-waiting is reached")
                        .filter(it -> reader.isPaused()));
    var timestamps = new ArrayList<>(List.of(now));
    backlog.oldest().ifPresent(it -> timestamps.add(it.message.at()));
    overflowing.forEach(key -> timestamps.add(overflow.since(key)));
    unread.ifPresent(reason -> timestamps.add(readUntil));
    return new OutboxProtocol.Metrics(
        state.sent() + tracker.unsaved(),
        backlog.size() + overflowing.stream().mapToInt(overflow::size).sum(),
        inFlight,
        Duration.between(Collections.min(timestamps), now),
        state.blockedKeys().size(),
        unread.or(backlog::problem));
  }
}

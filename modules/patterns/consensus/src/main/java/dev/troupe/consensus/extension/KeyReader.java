package dev.troupe.consensus.extension;

import dev.troupe.consensus.extension.RecordBatch.Item;
import dev.troupe.consensus.outcome.KeyedReplies;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.core.extension.Callbacks;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Reads the rows of the idempotency keys that a {@link RecordExecutor} has queued. */
final class KeyReader {

  private static final int MAX_KEYS = 512;

  private final RowStore store;
  private Evidence evidence = Evidence.NONE;
  private boolean isReading;

  /** Whether the latest read has failed. The next one waits for a tick. */
  private boolean hasFailed;

  private int ticksOfRead;

  KeyReader(RowStore store) {
    this.store = store;
  }

  /** Returns the key of the row that a command's idempotency key would have. */
  static Optional<String> rowKeyOf(RecordRequest request) {
    Object call =
        request.writes()
            ? Callbacks.call(() -> RecordCodec.ENVELOPES.message(request.bytes().array()), e -> e)
            : request;
    return call instanceof RecordCalls.Submit it
        ? it.qualifiedKey().map(KeyedReplies::rowKey)
        : Optional.empty();
  }

  Evidence evidence() {
    return evidence;
  }

  /** Returns the items that can run. They keep their order, unless the journal does not reply. */
  Stream<Item> runnable(Stream<Item> queue, KeyedReplies replies) {
    return hasFailed || ticksOfRead > 1
        ? queue.filter(it -> isKnown(it, replies))
        : queue.takeWhile(it -> isKnown(it, replies));
  }

  private boolean isKnown(Item item, KeyedReplies replies) {
    return rowKeys(item, replies).allMatch(it -> replies.rows().find(it, evidence).isPresent());
  }

  /** A large reply takes a second read, since its first row says how many there are. */
  private Stream<String> rowKeys(Item item, KeyedReplies replies) {
    return item.rowKey().stream().flatMap(it -> replies.rowKeys(it, evidence).stream());
  }

  /** Starts a read if an item needs one. Pass its outcome to {@link #ended}. */
  Optional<CompletionStage<Evidence>> read(
      Collection<Item> queue, KeyedReplies replies, boolean isTick) {
    ticksOfRead += isReading && isTick ? 1 : 0;
    if (isReading || (hasFailed && !isTick) || !replies.rows().hasDroppedChanges()) {
      return Optional.empty();
    }
    List<Item> keyed =
        queue.stream().filter(it -> it.rowKey().isPresent()).limit(MAX_KEYS).toList();
    if (keyed.stream().allMatch(it -> isKnown(it, replies))) {
      return Optional.empty();
    }
    isReading = true;
    List<String> keys = keyed.stream().flatMap(it -> rowKeys(it, replies)).toList();
    return Optional.of(
        store.read(replies.rows(), keys).thenApply(it -> it.about(keys, Integer.MAX_VALUE)));
  }

  void ended(Optional<Evidence> result) {
    evidence = result.orElse(evidence);
    hasFailed = result.isEmpty();
    isReading = false;
    ticksOfRead = 0;
  }
}

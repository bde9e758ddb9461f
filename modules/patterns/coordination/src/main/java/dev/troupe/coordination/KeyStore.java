package dev.troupe.coordination;

import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.state.CborForm;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.IdempotencyKeys.Entry;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.Bytes;
import java.util.Optional;

/**
 * The idempotency keys in the heap and in rows. Immutable. The heap keeps the newest. If its pool
 * is full, it forgets the oldest key that cannot move to a row, but only after ten minutes.
 */
record KeyStore(IdempotencyKeys heap, GroupRows rows, Quota quota) {

  /** Bounds the time of one step. */
  private static final int MAX_MOVES = 1_000;

  /** The fields of a row beside its reply. */
  private static final int ROW_BYTES = 200;

  /** What is known about a key. */
  sealed interface Lookup {}

  record Used(Entry first) implements Lookup {}

  record Unused() implements Lookup {}

  /** The evidence lacks its row. */
  record Unread() implements Lookup {}

  /** The value of a key's row. It is stored. */
  record Row(Entry entry, long expiry) {}

  static String rowKey(String key) {
    return "k" + RowStore.hashed(key);
  }

  Lookup find(String key, long time, Evidence evidence) {
    Entry recent = heap.entries().get(key);
    if (recent != null || !rows.usesRows()) {
      return recent == null ? new Unused() : new Used(recent);
    }
    Optional<Bytes> value = rows.find(rowKey(key), evidence);
    if (value.isEmpty()) {
      return new Unread();
    }
    return value
        .filter(it -> it.length() > 0)
        .map(it -> CborForm.value(Row.class, it.array()))
        .filter(it -> it.expiry() > time)
        .<Lookup>map(it -> new Used(it.entry()))
        .orElse(new Unused());
  }

  /** A query has no group time, so it also finds an expired row that has not been deleted yet. */
  Requests.EnqueuedJob enqueuedJob(String key, Evidence evidence) {
    return switch (find(key, 0, evidence)) {
      case Unread unread ->
          throw new IllegalStateException("the rows changed while they were read");
      case Used(var first)
          when CoordinationState.CODEC.message(first.reply().array())
              instanceof Job.Enqueued(long job) ->
          new Requests.EnqueuedJob(Optional.of(job));
      default -> new Requests.EnqueuedJob(Optional.empty());
    };
  }

  /** Returns whether the oldest keys should move from the heap to rows. */
  boolean isLarge() {
    return heap.bytes() > quota.poolBytes() / 16 || heap.entries().size() > quota.maxEntries() / 4;
  }

  /** Records the reply to a request, or refuses if there is no space for it. */
  Step<KeyStore> plus(Requests.Once request, Bytes reply, long time, long keyMillis) {
    var next = new KeyStore(heap.plus(request, reply, time, keyMillis), rows, quota).movedToRows();
    int added = next.heap.entries().size();
    while (violation(next).isPresent() && next.mayForgetOldest(time)) {
      next =
          new KeyStore(next.heap.minus(next.heap.oldest(any -> true).orElseThrow()), rows, quota);
    }
    Optional<String> violation = violation(next);
    if (violation.isPresent()) {
      return Step.refused(this, violation.get());
    }
    Step<KeyStore> step = Step.of(next, null);
    return next.heap.entries().size() < added ? step.telling("idempotency-keys-evicted") : step;
  }

  private boolean mayForgetOldest(long time) {
    return heap.oldest(any -> true)
        .map(IdempotencyKeys.Dated::entry)
        .filter(it -> !(rows.usesRows() && fitsRow(it)) && it.mayBeForgottenAt(time))
        .isPresent();
  }

  private static boolean fitsRow(Entry entry) {
    return entry.variableBytes() + ROW_BYTES <= GroupRows.MAX_VALUE_BYTES;
  }

  private Optional<String> violation(KeyStore next) {
    return quota.violation(heap.usage(), next.heap.usage());
  }

  private KeyStore movedToRows() {
    KeyStore next = this;
    for (int moves = 0; moves < MAX_MOVES && next.isLarge() && next.rows.hasSpace(); moves++) {
      Optional<IdempotencyKeys.Dated> oldest = next.heap.oldest(KeyStore::fitsRow);
      if (oldest.isEmpty()) {
        break;
      }
      var key = oldest.get();
      var value = new Bytes(CborForm.bytes(Row.class, new Row(key.entry(), key.expiry())));
      var stored = next.rows.putUntil(rowKey(key.key()), value, key.expiry());
      next = new KeyStore(next.heap.minus(key), stored, quota);
    }
    return next;
  }
}

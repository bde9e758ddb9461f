package dev.troupe.coordination;

import java.util.Optional;
import java.util.SortedMap;
import org.apiguardian.api.API;

/**
 * The group's limits. They come from its rules, so they are the same on all members.
 *
 * @param maxEntries of each pool
 * @param maxBytes of each pool
 * @param historyBytes of the writes that are retained for watchers
 */
@API(status = API.Status.INTERNAL)
public record Quota(long maxEntries, long maxBytes, long historyBytes) {

  static final String MAX_ENTRIES = "max-entries";
  static final String MAX_BYTES = "max-bytes";
  static final String HISTORY_BYTES = "history-bytes";

  /** Keys; jobs; leases with locks and rate limit shares; idempotency keys. */
  private static final int POOLS = 4;

  /** The state, the snapshot that is being written, and one that is being received. */
  private static final int COPIES = 3;

  /** For a group whose rules predate {@code history-bytes}. Replay depends on this value. */
  private static final long UNRULED_HISTORY_BYTES = 8 << 20;

  /** How much of one pool is in use. */
  record Usage(String pool, long entries, long bytes) {}

  /** Returns the quota under these rules. Without a rule for it, there is no limit in bytes. */
  Quota under(SortedMap<String, Long> rules) {
    return new Quota(
        rules.getOrDefault(MAX_ENTRIES, maxEntries),
        rules.getOrDefault(MAX_BYTES, Long.MAX_VALUE),
        rules.getOrDefault(HISTORY_BYTES, UNRULED_HISTORY_BYTES));
  }

  /** Returns the heap that a member needs when all pools are full. */
  long requiredHeap() {
    return COPIES * (POOLS * maxBytes + historyBytes);
  }

  /** Returns why a change is rejected. One that does not grow the pool never is. */
  Optional<String> violation(Usage before, Usage after) {
    if (after.entries() > Math.max(maxEntries, before.entries())) {
      return Optional.of(exceeded(after.pool(), after.entries(), MAX_ENTRIES, maxEntries));
    }
    if (after.bytes() > Math.max(maxBytes, before.bytes())) {
      return Optional.of(exceeded(after.pool(), after.bytes(), MAX_BYTES, maxBytes));
    }
    return Optional.empty();
  }

  private static String exceeded(String pool, long needed, String limit, long value) {
    return ("%s would use %d, which exceeds %s = %d. Nothing was changed. Free some, or raise the"
            + " limit with PUT /groups/%s/rules")
        .formatted(pool, needed, limit, value, Coordination.GROUP);
  }
}

package dev.troupe.coordination;

import dev.troupe.coordination.jobs.Claims;
import dev.troupe.text.Texts;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/**
 * The group's limits. They come from its log, so they are the same on all members.
 *
 * @param maxEntries of each pool
 * @param maxBytes of each pool; empty in a group whose rules predate {@code max-bytes}
 * @param historyBytes of the writes that are retained for watchers
 * @param baseline present from feature level 2
 */
@API(status = API.Status.INTERNAL)
public record Quota(
    long maxEntries, Optional<Long> maxBytes, long historyBytes, Optional<Baseline> baseline) {

  static final String MAX_ENTRIES = "max-entries";
  static final String MAX_BYTES = "max-bytes";
  static final String HISTORY_BYTES = "history-bytes";

  /** For a group whose rules predate {@code history-bytes}. Replay depends on this value. */
  private static final long DEFAULT_HISTORY_BYTES = 8 << 20;

  /** How far a pool may grow beyond its {@link Baseline}. Replay depends on this value. */
  private static final long DEFAULT_GROWTH_BYTES = 32 << 20;

  /** A queue may use this multiple of what it leaves free. Replay depends on this value. */
  private static final int QUEUE_TO_RESERVE = 4;

  /** The parts of the state that are limited separately. */
  enum Pool {
    KEYS("keys"),
    JOBS("jobs"),
    LEASES("leases, locks and rate limit shares"),
    IDEMPOTENCY_KEYS("the idempotency keys of the last 10 minutes"),
    /** The only pool below feature level 1. */
    SHARED("all entries");

    private final String description;

    Pool(String description) {
      this.description = description;
    }
  }

  /** How much of one pool is in use. */
  record Usage(Pool pool, long entries, long bytes) {}

  /**
   * The bytes in each pool when the group reached feature level 2. A group without a rule for
   * {@code max-bytes} is limited relative to them, so that one that is already large keeps working.
   */
  public record Baseline(long keys, long jobs, long leases) {

    private long of(Pool pool) {
      return switch (pool) {
        case KEYS -> keys;
        case JOBS -> jobs;
        case LEASES -> leases;
        case IDEMPOTENCY_KEYS, SHARED -> 0;
      };
    }
  }

  /** Returns the quota under these rules. */
  Quota under(SortedMap<String, Long> rules) {
    return new Quota(
        rules.getOrDefault(MAX_ENTRIES, maxEntries),
        Optional.ofNullable(rules.get(MAX_BYTES)),
        rules.getOrDefault(HISTORY_BYTES, DEFAULT_HISTORY_BYTES),
        baseline);
  }

  Quota with(Baseline recorded) {
    return new Quota(maxEntries, maxBytes, historyBytes, Optional.of(recorded));
  }

  /** Returns the size of a pool, by which the state decides what to keep in the heap. */
  long poolBytes() {
    return maxBytes.orElse(DEFAULT_GROWTH_BYTES);
  }

  /** Returns why a change is rejected. One that does not grow the pool never is. */
  Optional<String> violation(Usage before, Usage after) {
    if (after.entries() > Math.max(maxEntries, before.entries())) {
      return Optional.of(exceeded(after.pool(), after.entries(), MAX_ENTRIES, maxEntries));
    }
    return maxBytes
        .or(() -> baseline.map(it -> it.of(after.pool()) + DEFAULT_GROWTH_BYTES))
        .filter(limit -> after.bytes() > Math.max(limit, before.bytes()))
        .map(limit -> exceeded(after.pool(), after.bytes(), MAX_BYTES, limit));
  }

  /** Returns why a queue may not grow: it must leave a reserve for the other queues. */
  Optional<String> queueViolation(String name, Claims.Usage queue, Usage before, Usage after) {
    UnaryOperator<Usage> withReserve =
        pool ->
            new Usage(
                Pool.JOBS,
                pool.entries() + queue.jobs() / QUEUE_TO_RESERVE,
                pool.bytes() + queue.bytes() / QUEUE_TO_RESERVE);
    return violation(withReserve.apply(before), withReserve.apply(after))
        .map(
            reason ->
                "queue '%s' is full: with the reserve for other queues, %s"
                    .formatted(Texts.cut(name, 100), reason));
  }

  private static String exceeded(Pool pool, long needed, String limit, long value) {
    return ("%s would use %d, which exceeds %s = %d. Nothing was changed. Free some, or raise the"
            + " setting troupe.coordination.%s on all voters")
        .formatted(pool.description, needed, limit, value, limit);
  }
}

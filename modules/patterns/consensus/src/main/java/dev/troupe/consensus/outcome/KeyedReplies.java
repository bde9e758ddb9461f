package dev.troupe.consensus.outcome;

import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.core.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The replies by idempotency key: the newest in the heap, and the others in rows. Immutable. A row
 * has the group time at which it expires, and then the reply.
 */
@API(status = API.Status.INTERNAL)
public record KeyedReplies(ReplyCache heap, GroupRows rows) {

  /** Bounds the time of one commit. */
  private static final int MAX_MOVES = 1_000;

  public static String rowKey(String key) {
    return "k" + RowStore.hashed(key);
  }

  /** Returns how many bytes of replies stay in the heap of a group that has rows. */
  public static long budget(long maxBytes) {
    return maxBytes / 16;
  }

  /** Returns the first reply under a key. The evidence must suffice for {@link GroupRows#find}. */
  public Optional<Bytes> find(String key, Evidence evidence, long time) {
    Optional<Bytes> recent = heap.find(key);
    if (recent.isPresent() || !rows.usesRows()) {
      return recent;
    }
    byte[] row = rows.find(rowKey(key), evidence).orElseThrow().array();
    return row.length == 0 || ByteBuffer.wrap(row).getLong() <= time
        ? Optional.empty()
        : Optional.of(new Bytes(Arrays.copyOfRange(row, Long.BYTES, row.length)));
  }

  /** Moves the oldest replies to rows. Without rows, it evicts them before the heap is full. */
  KeyedReplies trimmed(long time, long maxBytes) {
    var left = heap;
    var stored = rows;
    int moves = 0;
    for (var it : heap.order().entrySet()) {
      ReplyCache.Arrival arrival = it.getValue();
      boolean isDue =
          rows.usesRows()
              ? left.bytes() > budget(maxBytes) && stored.hasSpace()
              : left.bytes() > maxBytes - budget(maxBytes) && mayEvict(arrival, time);
      if (!isDue || ++moves > MAX_MOVES) {
        break;
      }
      byte[] reply = heap.find(arrival.key()).orElseThrow().array();
      if (!rows.usesRows()) {
        left = left.minus(it.getKey());
      } else if (Long.BYTES + reply.length <= GroupRows.MAX_VALUE_BYTES) {
        var row = ByteBuffer.allocate(Long.BYTES + reply.length).putLong(arrival.time()).put(reply);
        stored = stored.putUntil(rowKey(arrival.key()), new Bytes(row.array()), arrival.time());
        left = left.minus(it.getKey());
      }
    }
    return new KeyedReplies(left, stored);
  }

  private static boolean mayEvict(ReplyCache.Arrival arrival, long time) {
    return arrival.keepUntil() > 0 && arrival.keepUntil() <= time;
  }
}

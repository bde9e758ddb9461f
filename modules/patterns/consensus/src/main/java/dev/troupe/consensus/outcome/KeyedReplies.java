package dev.troupe.consensus.outcome;

import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.core.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * The replies by idempotency key: the newest in the heap, and the others in rows. Immutable. A row
 * has the group time at which it expires, the length of the reply, and a part of it.
 */
@API(status = API.Status.INTERNAL)
public record KeyedReplies(ReplyCache heap, GroupRows rows) {

  /** Bounds the time of one commit. */
  private static final int MAX_MOVES = 1_000;

  private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;
  private static final int PART_BYTES = GroupRows.MAX_VALUE_BYTES - HEAD_BYTES;

  public static String rowKey(String key) {
    return "k" + RowStore.hashed(key);
  }

  /** Returns how many bytes of replies stay in the heap of a group that has rows. */
  public static long budget(long maxBytes) {
    return maxBytes / 16;
  }

  /** Returns the rows of a key's reply, as far as the evidence tells. */
  public List<String> rowKeys(String rowKey, Evidence evidence) {
    int length =
        rows.find(rowKey, evidence)
            .filter(it -> it.length() > 0)
            .map(it -> ByteBuffer.wrap(it.array()).getInt(Long.BYTES))
            .orElse(0);
    return partKeys(rowKey, length);
  }

  private static List<String> partKeys(String rowKey, int length) {
    return IntStream.range(0, Math.max(1, Math.ceilDiv(length, PART_BYTES)))
        .mapToObj(part -> part == 0 ? rowKey : rowKey + part)
        .toList();
  }

  /** Returns the first reply under a key. The evidence must have all its {@link #rowKeys}. */
  public Optional<Bytes> find(String key, Evidence evidence, long time) {
    Optional<Bytes> recent = heap.find(key);
    if (recent.isPresent() || !rows.usesRows()) {
      return recent;
    }
    var reply = new ByteArrayOutputStream();
    for (String part : rowKeys(rowKey(key), evidence)) {
      byte[] row = rows.find(part, evidence).orElseThrow().array();
      if (row.length == 0 || ByteBuffer.wrap(row).getLong() <= time) {
        return Optional.empty();
      }
      reply.write(row, HEAD_BYTES, row.length - HEAD_BYTES);
    }
    return Optional.of(new Bytes(reply.toByteArray()));
  }

  private static GroupRows put(GroupRows before, ReplyCache.Arrival arrival, byte[] reply) {
    GroupRows next = before;
    int from = 0;
    for (String key : partKeys(rowKey(arrival.key()), reply.length)) {
      int length = Math.min(PART_BYTES, reply.length - from);
      var row = ByteBuffer.allocate(HEAD_BYTES + length).putLong(arrival.time());
      row.putInt(reply.length).put(reply, from, length);
      next = next.putUntil(key, new Bytes(row.array()), arrival.time());
      from += length;
    }
    return next;
  }

  /** Moves the oldest replies to rows. Without rows, it evicts them before the heap is full. */
  KeyedReplies trimmed(long time, long maxBytes) {
    var left = heap;
    var stored = rows;
    int moves = 0;
    for (ReplyCache.Arrival arrival : heap.order().values()) {
      boolean isDue =
          rows.usesRows()
              ? left.bytes() > budget(maxBytes) && stored.hasSpace()
              : left.bytes() > maxBytes - budget(maxBytes) && mayEvict(arrival, time);
      if (!isDue || ++moves > MAX_MOVES) {
        break;
      }
      if (rows.usesRows()) {
        stored = put(stored, arrival, heap.find(arrival.key()).orElseThrow().array());
      }
      left = left.minusOldest();
    }
    return new KeyedReplies(left, stored);
  }

  private static boolean mayEvict(ReplyCache.Arrival arrival, long time) {
    return arrival.keepUntil() > 0 && arrival.keepUntil() <= time;
  }
}

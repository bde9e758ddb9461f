package dev.troupe.consensus.outcome;

import dev.troupe.core.Bytes;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Replies by key, which are evicted in the order of their arrival. Immutable, and stored.
 *
 * @param bytes the approximate size on the heap
 */
@API(status = API.Status.INTERNAL)
public record ReplyCache(
    PSortedMap<String, Bytes> replies, PSortedMap<Long, Arrival> order, long bytes) {
  static final ReplyCache EMPTY = new ReplyCache(TreePMap.empty(), TreePMap.empty(), 0);
  private static final int ENTRY_BYTES = 200;

  /**
   * @param time when it expires, as the group time in milliseconds
   */
  public record Arrival(String key, long time) {}

  public Optional<Bytes> find(String key) {
    return Optional.ofNullable(replies.get(key));
  }

  ReplyCache plus(String key, Bytes reply, long time) {
    return replies.containsKey(key)
        ? this
        : new ReplyCache(
            replies.plus(key, reply),
            order.plus(order.isEmpty() ? 0 : order.lastKey() + 1, new Arrival(key, time)),
            bytes + ENTRY_BYTES + key.length() + reply.length());
  }

  long nextDue() {
    return order.isEmpty() ? Long.MAX_VALUE : oldest().time;
  }

  Arrival oldest() {
    return order.firstEntry().getValue();
  }

  ReplyCache minusOldest() {
    String key = oldest().key;
    return new ReplyCache(
        replies.minus(key),
        order.minusFirstEntry(),
        bytes - ENTRY_BYTES - key.length() - replies.get(key).length());
  }
}

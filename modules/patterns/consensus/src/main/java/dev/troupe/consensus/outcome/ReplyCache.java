package dev.troupe.consensus.outcome;

import com.fasterxml.jackson.annotation.JsonInclude;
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
   * @param keepUntil from when it may be evicted for lack of space; 0 for never
   */
  public record Arrival(
      String key, long time, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long keepUntil) {}

  public Optional<Bytes> find(String key) {
    return Optional.ofNullable(replies.get(key));
  }

  ReplyCache plus(String key, Bytes reply, long time) {
    return plus(key, reply, time, 0);
  }

  ReplyCache plus(String key, Bytes reply, long time, long keepUntil) {
    return replies.containsKey(key)
        ? this
        : new ReplyCache(
            replies.plus(key, reply),
            order.plus(
                order.isEmpty() ? 0 : order.lastKey() + 1, new Arrival(key, time, keepUntil)),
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

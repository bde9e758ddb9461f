package dev.troupe.coordination;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The replies to recent commands that carried an idempotency key. Immutable. */
@API(status = API.Status.INTERNAL)
public record IdempotencyKeys(PSortedMap<String, Entry> entries, Timetable expiries, long bytes) {

  static final IdempotencyKeys NONE = new IdempotencyKeys(TreePMap.empty(), Timetable.EMPTY, 0);

  private static final long TTL_MILLIS = 10 * 60_000;

  /** Keys expire in batches, because each expiry takes a log entry. */
  private static final long BATCH_MILLIS = 10_000;

  private static final int ENTRY_BYTES = 200;

  /** The first reply under a key, with the hashes of its command. */
  public record Entry(
      long fingerprint,
      Bytes reply,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> content) {

    boolean isFor(Requests.Once request) {
      return fingerprint == hash(request.command())
          || content.isPresent() && content.equals(request.content());
    }
  }

  IdempotencyKeys plus(Requests.Once request, Bytes reply, long time) {
    var entry = new Entry(hash(request.command()), reply, request.content());
    long expiry = Math.ceilDiv(time + TTL_MILLIS, BATCH_MILLIS) * BATCH_MILLIS;
    return new IdempotencyKeys(
        entries.plus(request.key(), entry),
        expiries.plus(expiry, request.key()),
        bytes + bytes(request.key(), entry));
  }

  IdempotencyKeys expire(long time) {
    if (expiries.next() > time) {
      return this;
    }
    var left = entries;
    long freed = 0;
    for (String key : expiries.dueAt(time)) {
      freed += bytes(key, left.get(key));
      left = left.minus(key);
    }
    return new IdempotencyKeys(
        left, new Timetable(expiries.at().tailMap(time, false)), bytes - freed);
  }

  Quota.Usage usage() {
    return new Quota.Usage(Quota.Pool.IDEMPOTENCY_KEYS, entries.size(), bytes);
  }

  private static long bytes(String key, Entry entry) {
    return ENTRY_BYTES + Sizes.of(key) + entry.reply().length();
  }

  static long hash(Bytes command) {
    return ByteBuffer.wrap(command.sha256()).getLong();
  }
}

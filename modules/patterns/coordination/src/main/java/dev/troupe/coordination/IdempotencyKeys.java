package dev.troupe.coordination;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.Bytes;
import dev.troupe.core.codec.RequestDigest;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The replies to recent commands that carried an idempotency key. Immutable. */
@API(status = API.Status.INTERNAL)
public record IdempotencyKeys(PSortedMap<String, Entry> entries, Timetable expiries, long bytes) {

  static final IdempotencyKeys NONE = new IdempotencyKeys(TreePMap.empty(), Timetable.EMPTY, 0);

  /** The TTL of earlier releases, and the least that a key gets in a full pool. */
  private static final long TTL_MILLIS = 10 * 60_000;

  /** Keys expire in batches, because each expiry takes a log entry. */
  private static final long BATCH_MILLIS = 10_000;

  private static final int ENTRY_BYTES = 200;

  /**
   * The first reply under a key, with the hashes of its command.
   *
   * @param recordedAt in group time; 0 if it has the TTL of earlier releases
   */
  public record Entry(
      long fingerprint,
      Bytes reply,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> content,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long recordedAt,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<RequestDigest> digest) {

    int variableBytes() {
      return reply.length() + digest.map(it -> it.bytes().length()).orElse(0);
    }

    boolean mayBeForgottenAt(long time) {
      return recordedAt > 0 && time - recordedAt >= TTL_MILLIS;
    }

    boolean isFor(Requests.Once request) {
      return fingerprint == hash(request.command())
          || content.filter(it -> request.mayRepeat(it, digest)).isPresent();
    }
  }

  record Dated(String key, Entry entry, long expiry) {}

  /**
   * @param keyMillis the TTL, or 0 for that of earlier releases
   */
  IdempotencyKeys plus(Requests.Once request, Bytes reply, long time, long keyMillis) {
    var entry =
        new Entry(
            hash(request.command()),
            reply,
            request.content(),
            keyMillis == 0 ? 0 : time,
            request.digest());
    long ttl = keyMillis == 0 ? TTL_MILLIS : keyMillis;
    long expiry = Math.ceilDiv(time + ttl, BATCH_MILLIS) * BATCH_MILLIS;
    return new IdempotencyKeys(
        entries.plus(request.key(), entry),
        expiries.plus(expiry, request.key()),
        bytes + bytes(request.key(), entry));
  }

  /** Returns the key that expires first among those that meet a condition. */
  Optional<Dated> oldest(Predicate<Entry> condition) {
    for (var due : expiries.at().entrySet()) {
      for (String key : due.getValue().keySet()) {
        if (condition.test(entries.get(key))) {
          return Optional.of(new Dated(key, entries.get(key), due.getKey()));
        }
      }
    }
    return Optional.empty();
  }

  IdempotencyKeys minus(Dated it) {
    return new IdempotencyKeys(
        entries.minus(it.key), expiries.minus(it.expiry, it.key), bytes - bytes(it.key, it.entry));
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
    return ENTRY_BYTES + Sizes.of(key) + entry.variableBytes();
  }

  static long hash(Bytes command) {
    return ByteBuffer.wrap(command.sha256()).getLong();
  }
}

package dev.troupe.consensus.outcome;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.outcome.OutcomeLog.Answered;
import dev.troupe.consensus.outcome.OutcomeLog.Commit;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.core.Bytes;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What makes a command apply at most once: the recent replies by session and sequence number, and
 * those by the application's idempotency key. Immutable, and stored.
 *
 * @param evicted for the newest sessions, the highest sequence number whose reply was evicted
 * @param rows has the older replies by key; empty until the group uses rows
 */
@API(status = API.Status.INTERNAL)
public record Replies(
    ReplyCache recent,
    PSortedMap<Long, Long> evicted,
    ReplyCache byKey,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<GroupRows> rows) {
  static final Replies EMPTY =
      new Replies(ReplyCache.EMPTY, TreePMap.empty(), ReplyCache.EMPTY, Optional.empty());

  // Members apply the log by these values, so changing one needs a new feature level.
  private static final long RECENT_MILLIS = 30_000;
  private static final long EXPIRY_STEP_MILLIS = 5_000; // An expiry needs a log entry.
  private static final int MAX_SESSIONS = 10_000;

  public Optional<Bytes> find(long session, long sequence) {
    return recent.find(session + "/" + sequence);
  }

  /** Whether a command may have been applied, although {@link #find} has no reply. */
  public boolean mayBeEvicted(long session, long sequence) {
    return sequence <= evicted.getOrDefault(session, 0L)
        || evicted.size() >= MAX_SESSIONS && session < evicted.firstKey();
  }

  /** Returns the group time of the next expiry. */
  public long nextDue() {
    return Math.min(recent.nextDue(), byKey.nextDue());
  }

  Replies evict(long time, long maxBytes) {
    var sessions = recent;
    var marks = evicted;
    var keys = byKey;
    while (sessions.nextDue() <= time || sessions.bytes() > maxBytes) {
      String[] id = sessions.oldest().key().split("/");
      long session = Long.parseLong(id[0]);
      marks = marks.plus(session, Math.max(Long.parseLong(id[1]), marks.getOrDefault(session, 0L)));
      marks = marks.size() > MAX_SESSIONS ? marks.minusFirstEntry() : marks;
      sessions = sessions.minusOldest();
    }
    while (keys.nextDue() <= time) {
      keys = keys.minusOldest();
    }
    return new Replies(sessions, marks, keys, rows);
  }

  Replies plus(Commit commit, long time, long maxBytes) {
    long start = Math.ceilDiv(time, EXPIRY_STEP_MILLIS) * EXPIRY_STEP_MILLIS;
    var sessions = recent;
    var keys = byKey;
    long keepUntil = commit.minKeyMillis() == 0 ? 0 : start + commit.minKeyMillis();
    for (Answered it : commit.replies()) {
      sessions =
          sessions.plus(it.session() + "/" + it.sequence(), it.reply(), start + RECENT_MILLIS);
      keys =
          it.key().isPresent()
              ? keys.plus(it.key().get(), it.reply(), start + commit.keyMillis(), keepUntil)
              : keys;
    }
    var added = new Replies(sessions, evicted, keys, rows);
    return added.with(added.keyed().trimmed(time, maxBytes));
  }

  public KeyedReplies keyed() {
    return new KeyedReplies(byKey, rows.orElse(GroupRows.NONE));
  }

  Replies with(KeyedReplies keyed) {
    return new Replies(
        recent, evicted, keyed.heap(), Optional.of(keyed.rows()).filter(GroupRows::usesRows));
  }
}

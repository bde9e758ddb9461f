package dev.troupe.coordination.jobs;

import java.util.HexFormat;
import java.util.List;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * When the delayed jobs start and the dead letters expire, by the calendar. Immutable, and stored.
 *
 * @param offset the calendar's time minus the group time, as the leader has last recorded it
 * @param jobs by {@link #key}
 * @param leaptAt the group time at which the calendar last moved forward by more than a day, or 0
 */
@API(status = API.Status.INTERNAL)
public record DueTimes(long offset, PSortedMap<String, Long> jobs, long leaptAt) {

  static final DueTimes NONE = new DueTimes(0, TreePMap.empty(), 0);

  /** The due time of a dead letter that is kept until it is dropped. */
  private static final long NEVER = Long.MAX_VALUE;

  private static final long MAX_STEP_MILLIS = 24L * 3600 * 1000;

  /** Returns these times after the calendar has shown this date at this group time. */
  DueTimes at(long date, long time) {
    return new DueTimes(date - time, jobs, date - time - offset > MAX_STEP_MILLIS ? time : leaptAt);
  }

  /**
   * Returns the date until which a dead letter stays although it is due, or 0. A leap may be a
   * wrong clock, and a deletion cannot be undone, so the retention starts again.
   */
  long keptUntil(long retention) {
    return leaptAt == 0 ? 0 : leaptAt + offset + retention;
  }

  static boolean covers(Item item) {
    return item.state() == Item.State.DELAYED || item.state() == Item.State.DEAD;
  }

  /** Sorts by the due time. */
  static String key(long job, Item item) {
    return hex(item.until() == 0 ? NEVER : item.until()) + hex(job);
  }

  static String hex(long number) {
    return HexFormat.of().toHexDigits(number);
  }

  /** Returns the due time in a key that begins at this index. */
  static long timeOf(String key, int index) {
    return HexFormat.fromHexDigitsToLong(key, index, index + 16);
  }

  DueTimes plus(long job, Item item) {
    return new DueTimes(offset, jobs.plus(key(job, item), job), leaptAt);
  }

  DueTimes minus(long job, Item item) {
    return new DueTimes(offset, jobs.minus(key(job, item)), leaptAt);
  }

  List<Long> dueAt(long groupTime) {
    return next() > groupTime
        ? List.of()
        : List.copyOf(jobs.headMap(hex(groupTime + offset + 1)).values());
  }

  /** Returns the group time at which the first job is due. */
  long next() {
    long first = jobs.isEmpty() ? NEVER : timeOf(jobs.firstKey(), 0);
    return first == NEVER ? Long.MAX_VALUE : first - offset;
  }
}

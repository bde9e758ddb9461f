package dev.troupe.coordination.jobs;

import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.jobs.Claims.Usage;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What the heap knows about the jobs of one queue that are in rows. Immutable, and stored.
 *
 * <p>The row {@code j} with a job's id has the job. The queue's <i>indexes</i> have a row per job,
 * whose key ends with the id:
 *
 * <ul>
 *   <li>{@code r}, one for each lane: the ready jobs, in the order in which they are claimed
 *   <li>{@code t}: the delayed jobs and the dead letters, by their due time
 *   <li>{@code a} and {@code d}: all jobs and the dead letters, by their id
 * </ul>
 *
 * @param number stands for the queue's name in the keys
 * @param starts for each index {@code r} or {@code t} that may have rows, a key that none precedes
 */
@API(status = API.Status.INTERNAL)
public record StoredQueue(long number, Usage usage, PSortedMap<String, String> starts) {

  private static final int ID_LENGTH = 16;

  static StoredQueue empty(long number) {
    return new StoredQueue(number, new Usage(0, 0, 0), TreePMap.empty());
  }

  /** Returns the key of a job's row. */
  public static String jobKey(long job) {
    return "j" + DueTimes.hex(job);
  }

  /** Returns the job that a key of an index names. */
  public static long jobOf(String key) {
    return DueTimes.timeOf(key, key.length() - ID_LENGTH);
  }

  String readyIndex(Lane lane) {
    return index("r" + lane.name().charAt(0));
  }

  String dueIndex() {
    return index("t");
  }

  String listIndex(boolean onlyDead) {
    return index(onlyDead ? "d" : "a");
  }

  private String index(String kind) {
    return kind + Long.toString(number, Character.MAX_RADIX) + "/";
  }

  /** Returns the index from which the job will be loaded. */
  private String indexOf(Item item) {
    return DueTimes.covers(item) ? dueIndex() : readyIndex(item.lane());
  }

  /** Returns the job's keys in the indexes. The first is in that from which it will be loaded. */
  List<String> indexKeys(long job, Item item) {
    String id = DueTimes.hex(job);
    String first =
        indexOf(item)
            + (DueTimes.covers(item)
                ? DueTimes.key(job, item)
                : DueTimes.hex(item.order(job)) + id);
    return item.state() == Item.State.DEAD
        ? List.of(first, listIndex(false) + id, listIndex(true) + id)
        : List.of(first, listIndex(false) + id);
  }

  /** Returns a due time or an order that no job of this index precedes, if it has any. */
  Optional<Long> first(String index) {
    return Optional.ofNullable(starts.get(index)).map(it -> DueTimes.timeOf(it, index.length()));
  }

  StoredQueue plus(long job, Item item) {
    String key = indexKeys(job, item).getFirst();
    String start = starts.getOrDefault(indexOf(item), key);
    return new StoredQueue(
        number,
        Usages.plus(usage, 1, item),
        starts.plus(indexOf(item), key.compareTo(start) < 0 ? key : start));
  }

  /** The usage is too low if a forced new cluster has left rows of its lost entries. */
  StoredQueue minus(Item item) {
    Usage left = Usages.plus(usage, -1, item);
    return new StoredQueue(
        number,
        new Usage(
            Math.max(0, left.jobs()), Math.max(0, left.bytes()), Math.max(0, left.deadLetters())),
        starts);
  }

  StoredQueue startingAt(String index, Optional<String> key) {
    return new StoredQueue(
        number, usage, key.map(it -> starts.plus(index, it)).orElse(starts.minus(index)));
  }
}

package dev.troupe.coordination.jobs;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.core.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The group's rows, and what the heap knows about the jobs in them. Immutable, and stored.
 *
 * @param queues those that may have jobs in rows
 * @param count the number of jobs in rows
 * @param bytes the estimated heap use of {@code queues}
 */
@API(status = API.Status.INTERNAL)
public record StoredJobs(
    GroupRows rows, PSortedMap<String, StoredQueue> queues, long count, long bytes) {

  public static final StoredJobs NONE = new StoredJobs(GroupRows.NONE, TreePMap.empty(), 0, 0);

  private static final long QUEUE_BYTES = 600;

  private static final Bytes INDEX_VALUE = new Bytes(new byte[1]);

  /** A row has no names of fields, so new fields of an item must come last. */
  private static final ObjectMapper ROWS =
      CborRecords.mapper()
          .withConfigOverride(Item.class, it -> it.setFormat(asArray()))
          .withConfigOverride(Item.History.class, it -> it.setFormat(asArray()))
          .build();

  private static JsonFormat.Value asArray() {
    return JsonFormat.Value.forShape(JsonFormat.Shape.ARRAY);
  }

  /** Returns the job in a row's value, or nothing if that is empty. */
  public static Optional<Item> decode(Bytes value) {
    try {
      return value.length() == 0
          ? Optional.empty()
          : Optional.of(ROWS.readValue(value.array(), Item.class));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Bytes encode(Item item) {
    try {
      return new Bytes(ROWS.writeValueAsBytes(item));
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Its strings were decoded from a command.
    }
  }

  public StoredJobs with(GroupRows other) {
    return new StoredJobs(other, queues, count, bytes);
  }

  /** Returns whether a row can hold this job. */
  static boolean fits(Item item) {
    return item.payload().length() < GroupRows.MAX_VALUE_BYTES
        && Jobs.bytes(item) <= GroupRows.MAX_VALUE_BYTES;
  }

  StoredJobs plus(long job, Item item) {
    StoredQueue queue = queues.getOrDefault(item.queue(), StoredQueue.empty(job));
    GroupRows next = rows.put(StoredQueue.jobKey(job), encode(item));
    for (String key : queue.indexKeys(job, item)) {
      next = next.put(key, INDEX_VALUE);
    }
    return with(next).with(item.queue(), queue.plus(job, item));
  }

  StoredJobs minus(long job, Item item) {
    GroupRows next = rows.delete(StoredQueue.jobKey(job));
    StoredQueue queue = queues.get(item.queue());
    if (queue == null) {
      return with(next);
    }
    for (String key : queue.indexKeys(job, item)) {
      next = next.delete(key);
    }
    return with(next).with(item.queue(), queue.minus(item));
  }

  /** A queue ends once each of its indexes was found empty, whatever its usage says. */
  StoredJobs with(String name, StoredQueue queue) {
    StoredQueue before = queues.get(name);
    long jobs = count - (before == null ? 0 : before.usage().jobs());
    long own = QUEUE_BYTES + name.length();
    long rest = bytes - (before == null ? 0 : own);
    return queue.starts().isEmpty()
        ? new StoredJobs(rows, queues.minus(name), jobs, rest)
        : new StoredJobs(rows, queues.plus(name, queue), jobs + queue.usage().jobs(), rest + own);
  }
}

package dev.troupe.coordination.jobs;

import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.Scan;
import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.jobs.Claims.Usage;
import dev.troupe.core.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Moves jobs between the heap and rows. A job is in exactly one of them, and {@link Jobs} decides
 * only about those in the heap. Immutable.
 *
 * <p>The heap keeps the claimed jobs, the first ready jobs of each lane, and the delayed jobs that
 * are due first. Each lane, and the due times together, may use half of what is free in half of the
 * job pool. So one busy queue gets much, and a thousand get a little each.
 *
 * <p>The leader loads ready jobs ahead of the workers' claims, and delayed jobs a second before
 * they are due. A claim waits if the job that should run next may still be in rows, so ready jobs
 * keep their exact priority and order. Delayed jobs become ready in the order of their due times, a
 * few hundred at a time, whatever their priority. The queues take turns.
 *
 * @param maxBytes of the job pool
 */
@API(status = API.Status.INTERNAL)
public record JobStore(Jobs heap, StoredJobs stored, long maxBytes) {

  /** Bounds the time of one step, as after an upgrade with a full pool. */
  private static final int MAX_MOVES = 512;

  private static final int MAX_LOADS = 256;

  /**
   * Where a load continues.
   *
   * @param from the key at which it starts in the index
   * @param limit the number of jobs
   * @param until it leaves the jobs that are due after this date
   */
  public record Position(String queue, String index, String from, int limit, long until) {}

  /** Returns the size of a queue, with its jobs in rows. */
  public Usage usage(String queue) {
    Usage here = heap.usage(queue);
    StoredQueue rest = stored.queues().get(queue);
    return rest == null
        ? here
        : new Usage(
            here.jobs() + rest.usage().jobs(),
            here.bytes() + rest.usage().bytes(),
            here.deadLetters() + rest.usage().deadLetters());
  }

  /** Returns the date at which the next delayed job or dead letter is due. */
  public Optional<Long> nextDate() {
    return Stream.concat(
            heap
                .dueTimes()
                .filter(it -> it.next() < Long.MAX_VALUE)
                .map(it -> heap.date(it.next()))
                .stream(),
            stored.queues().values().stream().map(JobStore::nextDue))
        .filter(it -> it < Long.MAX_VALUE)
        .min(Long::compare);
  }

  /** Returns whether some jobs may soon have to leave the heap. */
  public boolean isLarge() {
    return heap.bytes() > maxBytes / 8;
  }

  /** Moves jobs to rows until the due times and these queues' lanes are within their share. */
  public JobStore trimmed(Collection<String> queues) {
    if (!stored.rows().hasSpace() || heap.dueTimes().isEmpty() || !isLarge()) {
      return this;
    }
    JobStore next = trimmed(jobs -> jobs.dueTimes().orElseThrow().jobs().descendingMap().values());
    for (String queue : queues) {
      for (Lane lane : Lane.values()) {
        next = next.trimmed(jobs -> jobs.lane(queue, lane).descendingMap().values());
      }
    }
    return next;
  }

  /** Trims all queues if they have overgrown, as while the rows had no space. */
  public JobStore relieved() {
    return heap.bytes() <= maxBytes / 2
        ? this
        : trimmed(
            heap.ready().entrySet().stream()
                .filter(it -> it.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .toList());
  }

  private JobStore trimmed(Function<Jobs, Collection<Long>> lastFirst) {
    Collection<Long> part = lastFirst.apply(heap);
    JobStore next = this;
    int left = part.size();
    for (long job : part) {
      Item item = heap.items().get(job);
      if (left <= next.share(Jobs.JOB_BYTES + item.payload().length())
          || part.size() - left == MAX_MOVES
          || !next.stored.rows().hasSpace()) {
        break;
      }
      left--;
      if (StoredJobs.fits(item)) {
        var without = next.heap.replaced(job, null, null).state();
        next = new JobStore(without, next.stored.plus(job, item), maxBytes);
      }
    }
    return next;
  }

  /** Returns how many jobs of this size one part may have in the heap. */
  private long share(long jobBytes) {
    long ample = (maxBytes / 2 - heap.bytes()) / 2;
    long scarce = (maxBytes / 8 * 7 - heap.bytes()) / 16; // as beside jobs that fit no row
    return Math.max(1, Math.max(ample, scarce) / jobBytes);
  }

  /** Returns this store with the job in the heap, if it exists. Empty if its row is unknown. */
  public Optional<JobStore> activated(long job, Evidence evidence) {
    if (heap.items().containsKey(job) || stored.queues().isEmpty()) {
      return Optional.of(this);
    }
    return stored.rows().find(StoredQueue.jobKey(job), evidence).map(it -> activated(job, it));
  }

  private JobStore activated(long job, Bytes row) {
    return StoredJobs.decode(row)
        .map(
            item ->
                new JobStore(
                    heap.items().containsKey(job) ? heap : heap.replaced(job, item, null).state(),
                    stored.minus(job, item),
                    maxBytes))
        .orElse(this);
  }

  /**
   * Returns whether the next job of one of these lanes may be in rows, so that no claim may run.
   */
  public boolean lacksNext(String queue, List<Lane> lanes) {
    return lanes.stream().anyMatch(lane -> leading(queue, lane).orElse(1) == 0);
  }

  /** Returns how many jobs in the heap precede those in rows, if the lane has any there. */
  private Optional<Integer> leading(String queue, Lane lane) {
    return Optional.ofNullable(stored.queues().get(queue))
        .flatMap(it -> it.first(it.readyIndex(lane)))
        .map(first -> heap.lane(queue, lane).headMap(first).size());
  }

  /** Returns how many jobs of these lanes are ready; the maximum if some may be in rows. */
  public int ready(String queue, List<Lane> lanes) {
    return lanes.stream().anyMatch(lane -> leading(queue, lane).isPresent())
        ? Integer.MAX_VALUE
        : lanes.stream().mapToInt(lane -> heap.lane(queue, lane).size()).sum();
  }

  /** Returns a number of the queue's jobs that is this fraction of a share. */
  private int loadSize(StoredQueue queue, int fraction) {
    long meanBytes = queue.usage().bytes() / Math.max(1, queue.usage().jobs());
    return Math.clamp(share(Math.max(Jobs.JOB_BYTES, meanBytes)) / fraction, 1, MAX_LOADS);
  }

  /** Returns what to load so that the claims of these lanes need not wait. */
  public List<Position> readyLoads(String queue, List<Lane> lanes) {
    StoredQueue rest = stored.queues().get(queue);
    if (rest == null) {
      return List.of();
    }
    int limit = loadSize(rest, 2);
    return lanes.stream()
        .filter(lane -> leading(queue, lane).orElse(limit) < limit)
        .map(rest::readyIndex)
        .map(it -> new Position(queue, it, rest.starts().get(it), limit, Long.MAX_VALUE))
        .toList();
  }

  /**
   * Returns the date at which a queue needs a {@link #dueLoad}. One without jobs needs it at once,
   * so that it ends.
   */
  public static long nextDue(StoredQueue queue) {
    return queue.usage().jobs() == 0 ? 0 : queue.first(queue.dueIndex()).orElse(Long.MAX_VALUE);
  }

  /** Returns what to load of a queue's jobs that are due by this date. */
  public Optional<Position> dueLoad(String name, long date) {
    StoredQueue queue = stored.queues().get(name);
    if (queue == null || nextDue(queue) > date) {
      return Optional.empty();
    }
    boolean isEmpty = queue.usage().jobs() == 0;
    String index = isEmpty ? queue.starts().firstKey() : queue.dueIndex();
    long until = isEmpty ? Long.MAX_VALUE : date;
    int limit = loadSize(queue, 4); // Several queues may load at once.
    return Optional.of(new Position(name, index, queue.starts().get(index), limit, until));
  }

  /** Returns the keys that a load takes, and where the rest begins. Empty if the scan is old. */
  public Optional<Scan> toLoad(Position position, Scan scan) {
    int at = position.index().length();
    return stored
        .rows()
        .update(scan, position.limit())
        .map(
            all -> {
              List<String> keys =
                  all.keys().stream()
                      .takeWhile(it -> DueTimes.timeOf(it, at) <= position.until())
                      .toList();
              var end = all.keys().stream().skip(keys.size()).findFirst().or(all::end);
              return new Scan(all.version(), all.prefix(), all.from(), keys, end);
            });
  }

  /** Moves the first jobs of an index to the heap, as far as the evidence has them. */
  public JobStore loaded(Position position, Scan scan, Evidence evidence) {
    String name = position.queue();
    String start =
        stored.queues().getOrDefault(name, StoredQueue.empty(0)).starts().get(position.index());
    Optional<Scan> current = toLoad(position, scan);
    if (start == null || start.compareTo(scan.from()) < 0 || current.isEmpty()) {
      return this;
    }
    JobStore next = this;
    for (String key : current.get().keys()) {
      long job = StoredQueue.jobOf(key);
      Optional<Bytes> row = next.stored.rows().find(StoredQueue.jobKey(job), evidence);
      if (row.isEmpty()) {
        return next.startingAt(position, Optional.of(key));
      }
      next = next.activated(job, row.get());
    }
    return next.startingAt(position, current.get().end());
  }

  private JobStore startingAt(Position position, Optional<String> key) {
    StoredQueue queue = stored.queues().get(position.queue());
    return new JobStore(
        heap, stored.with(position.queue(), queue.startingAt(position.index(), key)), maxBytes);
  }
}

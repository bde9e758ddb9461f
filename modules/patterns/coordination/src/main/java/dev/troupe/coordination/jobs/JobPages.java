package dev.troupe.coordination.jobs;

import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.rows.Scan;
import dev.troupe.coordination.ReplyBudget;
import dev.troupe.core.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * Answers the queries about jobs that may be in rows. It reads the rows first, and then applies the
 * latest state to them. A stage fails if a read does, or has become too old. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public record JobPages(RowStore rows, Supplier<JobStore> latest) {

  private static final int MAX_ROWS = 500;
  private static final int MAX_BYTES = 64 << 10;

  /** Returns the job with this id. */
  public CompletionStage<Optional<Item>> find(long job) {
    var keys = List.of(StoredQueue.jobKey(job));
    return read(keys)
        .thenApply(evidence -> latest.get().activated(job, evidence).orElseThrow(JobPages::tooOld))
        .thenApply(store -> Optional.ofNullable(store.heap().items().get(job)));
  }

  /** Returns a page of a queue's jobs. */
  public CompletionStage<Job.Page> page(Job.Browse query) {
    JobStore before = latest.get();
    StoredQueue queue = before.stored().queues().get(query.queue());
    if (queue == null || query.after() == Long.MAX_VALUE) {
      return CompletableFuture.completedStage(before.heap().page(query));
    }
    String index = queue.listIndex(query.dead());
    String from = index + DueTimes.hex(Math.max(0, query.after() + 1));
    int limit = query.most() < 0 ? MAX_ROWS : Math.clamp(query.most(), 1, MAX_ROWS);
    return rows.scan(before.stored().rows(), index, from, limit + 1)
        .thenCompose(
            scan ->
                read(update(latest.get(), scan, limit).keys().stream()
                        .map(it -> StoredQueue.jobKey(StoredQueue.jobOf(it)))
                        .toList())
                    .thenCompose(evidence -> page(query, queue, scan, limit, evidence)));
  }

  private CompletionStage<Job.Page> page(
      Job.Browse query, StoredQueue queue, Scan scan, int limit, Evidence evidence) {
    JobStore store = latest.get();
    if (store.stored().queues().getOrDefault(query.queue(), queue).number() != queue.number()) {
      throw tooOld();
    }
    Scan current = update(store, scan, limit);
    Job.Page inHeap = store.heap().page(query);
    var found = new TreeMap<Long, Job.Details>();
    inHeap.jobs().forEach(it -> found.put(it.job(), it));
    // No job before this id is missing.
    long end = current.end().map(StoredQueue::jobOf).orElse(Long.MAX_VALUE);
    if (inHeap.more()) {
      end = Math.min(end, found.isEmpty() ? 0 : found.lastKey() + 1);
    }
    for (String key : current.keys()) {
      long job = StoredQueue.jobOf(key);
      Optional<Bytes> row = store.stored().rows().find(StoredQueue.jobKey(job), evidence);
      if (row.isEmpty()) {
        end = Math.min(end, job);
      }
      row.flatMap(StoredJobs::decode).ifPresent(it -> found.putIfAbsent(job, it.details(job)));
    }
    var jobs = new ArrayList<Job.Details>();
    var budget = new ReplyBudget();
    for (Job.Details it : found.headMap(end).values()) {
      if (jobs.size() == query.most() || !budget.addToPage(it.payload(), it.why())) {
        return CompletableFuture.completedStage(new Job.Page(jobs, true));
      }
      jobs.add(it);
    }
    boolean hasMore = end < Long.MAX_VALUE;
    if (jobs.isEmpty() && hasMore && query.most() != 0) { // It has found only deleted rows.
      if (end - 1 <= query.after()) {
        throw tooOld();
      }
      return page(new Job.Browse(query.queue(), query.dead(), end - 1, query.most()));
    }
    return CompletableFuture.completedStage(new Job.Page(jobs, hasMore));
  }

  private CompletionStage<Evidence> read(List<String> keys) {
    return rows.readFirst(latest.get().stored().rows(), keys, MAX_BYTES)
        .thenApply(found -> found.about(keys, Integer.MAX_VALUE));
  }

  private static Scan update(JobStore store, Scan scan, int limit) {
    return store.stored().rows().update(scan, limit).orElseThrow(JobPages::tooOld);
  }

  private static IllegalStateException tooOld() {
    return new IllegalStateException("the rows changed while they were read");
  }
}

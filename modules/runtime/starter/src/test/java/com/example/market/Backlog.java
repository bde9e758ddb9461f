package com.example.market;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.Job;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Delayed jobs that no worker takes. With a small pool, they and their keys are in the journal's
 * rows through all later stages. Each attempt at another job adds one too, under that job's key.
 */
final class Backlog {

  static final int POOL_BYTES = 128 << 10;
  private static final String QUEUE = "reminders";
  private static final String DIGESTS = "digests";
  private static final Instant DUE = Instant.parse("2100-01-01T00:00:00Z");
  private static final int JOBS = 300;

  private final Jobs part;
  private List<Long> ids = List.of();

  Backlog(Jobs part) {
    this.part = part;
  }

  static boolean isIn(Run run) {
    return !run.has(Feature.AGING)
        && !run.has(Feature.FULL_QUEUE)
        && run.swarm.enabled("backlog of jobs", 0.4);
  }

  static CompletableFuture<Long> enqueue(CoordinationService service, String key) {
    return service
        .jobQueue(QUEUE, String.class)
        .withDueTime(DUE)
        .enqueue(key, key)
        .toCompletableFuture();
  }

  /** No worker takes its first job, so all later ticks must be skipped. */
  static void schedule(CoordinationService service) {
    service
        .jobQueue(DIGESTS, String.class)
        .scheduleWithoutOverlap("all", "*/20 * * * * *", ZoneOffset.UTC, Instant::toString);
  }

  /** The first audit fills the queue, and each later one repeats those requests. */
  void audit() {
    List<Long> repeated =
        part.ask(
            service -> {
              var all =
                  IntStream.range(0, JOBS).mapToObj(it -> enqueue(service, "r" + it)).toList();
              return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                  .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
            });
    part.require(
        Promise.APPLIED_ONCE, ids.isEmpty() || ids.equals(repeated), "a key was forgotten");
    ids = repeated;
    List<Job.Details> jobs = list();
    List<Long> lost = Part.missing(ids, jobs.stream().map(Job.Details::job).toList());
    part.require(Promise.NOTHING_ACKNOWLEDGED_IS_LOST, lost.isEmpty(), "%s are missing", lost);
    long distinct = jobs.stream().map(Job.Details::payload).distinct().count();
    part.require(Promise.APPLIED_ONCE, distinct == jobs.size(), "a key has several jobs");
    long digests = part.ask(it -> it.ask(new Claims.GetUsage(DIGESTS))).jobs();
    part.require(Promise.APPLIED_ONCE, digests <= 1, "%d ticks overlap", digests);
  }

  private List<Job.Details> list() {
    var all = new ArrayList<Job.Details>();
    Job.Page page;
    do {
      var query = new Job.Browse(QUEUE, false, all.isEmpty() ? 0 : all.getLast().job(), 500);
      page = part.ask(it -> it.ask(query));
      all.addAll(page.jobs());
    } while (page.more());
    return all;
  }
}

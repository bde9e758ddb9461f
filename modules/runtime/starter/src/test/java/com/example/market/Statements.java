package com.example.market;

import dev.troupe.coordination.extension.JobQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;

/** A recurring job, whose schedule changes in release 2. */
final class Statements extends Part<Cancellable> {
  private final Map<Instant, Long> jobs = new TreeMap<>();
  private Duration lastRun = Duration.ZERO;

  Statements(Run run) {
    super(run, "schedule");
  }

  @Override
  Cancellable start(Instance node) {
    var queue = node.coordination().jobQueue("statements", String.class);
    queue.process(this::work);
    String cron = node.release() == 2 ? "*/15 * * * * *" : "*/10 * * * * *";
    return queue.schedule("all", cron, ZoneId.of("Europe/Berlin"), Instant::toString);
  }

  private CompletionStage<Long> work(JobQueue.Attempt<String> job) {
    Long earlier = jobs.put(Instant.parse(job.payload()), job.jobId());
    require(
        Promise.APPLIED_ONCE,
        earlier == null || earlier == job.jobId() || run.isIn(Feature.RESTORE, Feature.LOST_QUORUM),
        "%s was also enqueued as job %d",
        job,
        earlier);
    lastRun = run.sim.time();
    run.sim.reached(name);
    return CompletableFuture.completedStage(job.jobId());
  }

  @Override
  void audit() {
    run.await(
        Promise.WORK_ENDS,
        name,
        () ->
            Stream.of(run.sim.time().minus(lastRun))
                .filter(silence -> silence.toSeconds() > 20)
                .toList());
  }
}

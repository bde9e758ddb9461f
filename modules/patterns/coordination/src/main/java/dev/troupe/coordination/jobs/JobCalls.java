package dev.troupe.coordination.jobs;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.runner.UnsavedCalls;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * Makes the calls of one worker, and completes the jobs that succeed, even after the worker has
 * stopped.
 */
final class JobCalls {
  private record JobKey(String queue, long id, int payloadHash) {}

  /** A job can return to any worker of the node. */
  private static final PerSystem<UnsavedCalls<JobKey>> UNSAVED =
      new PerSystem<>(system -> new UnsavedCalls<>());

  private final Runner runner;
  private final QueueClient client;
  private final Worker.Reader reader;
  private final UnsavedCalls<JobKey> unsaved;

  /** Completes when a single-threaded worker may call its function again. */
  private CompletableFuture<Done> returned = CompletableFuture.completedFuture(Done.done());

  JobCalls(QueueClient client, Worker.Reader reader) {
    var system = client.coordination().system();
    this.runner =
        new Runner(system, "job", String.valueOf(client.queue()), client.settings().limit());
    this.client = client;
    this.reader = reader;
    this.unsaved = UNSAVED.in(system);
  }

  /** Returns whether another job would start at once. */
  boolean isAvailable() {
    return returned.isDone() && runner.isAvailable();
  }

  /** Returns how many jobs would start at once, if one would. */
  int availablePermits() {
    return runner.availablePermits();
  }

  boolean prefersFirstAttempt() {
    return runner.prefersFirstAttempt();
  }

  CompletionStage<Done> whenAvailable() {
    return returned.thenCompose(done -> runner.whenAvailable());
  }

  /**
   * Starts or adopts the job's call.
   *
   * @return the reply to the job's completion; fails if the call does
   */
  CompletionStage<Outcome<Job.Reply>> run(RunningJob attempt) {
    var key = new JobKey(client.queue(), attempt.job.job(), attempt.job.payload().hashCode());
    return unsaved
        .find(key)
        .orElseGet(() -> start(key, attempt))
        .whenComplete((done, failure) -> attempt.end())
        .thenCompose(done -> complete(key, attempt.job));
  }

  private CompletionStage<Done> start(JobKey key, RunningJob attempt) {
    Job.Taken job = attempt.job;
    var returns = new CompletableFuture<Done>();
    if (client.settings().singleThreaded()) {
      returned = returns;
    }
    var call =
        runner.callAsync(
            new Attempt(
                Long.toString(job.job()),
                "run",
                job.attempt(),
                client.settings().timeout(),
                attempt.trace),
            () -> {
              try {
                return attempt.run(reader);
              } finally {
                returns.complete(Done.done());
              }
            });
    call.result().whenComplete((value, failure) -> returns.complete(Done.done()));
    attempt.call = Optional.of(call);
    call.onTimeout(
        () -> {
          attempt.hasTimedOut = true;
          attempt.lose();
          returns.complete(Done.done());
        });
    return unsaved.add(key, call, () -> complete(key, job));
  }

  private CompletionStage<Outcome<Job.Reply>> complete(JobKey key, Job.Taken job) {
    client.coordination().node().trace().measure("job-finished", "outcome", "completed");
    return client
        .complete(job)
        .whenComplete(
            (outcome, never) -> {
              if (new Outcome.Answered<>(new Job.Done()).equals(outcome)) {
                unsaved.saved(key);
              }
            });
  }
}

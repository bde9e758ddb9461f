package dev.troupe.coordination.extension;

import dev.troupe.consensus.extension.Stages;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.Worker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apiguardian.api.API;

/** A queue of jobs with payloads of one type. Each job runs at least once. Immutable. */
@API(status = API.Status.EXPERIMENTAL)
public final class JobQueue<T> {

  /** One attempt at a job, with its fencing token. The first attempt has the number 1. */
  public record Attempt<T>(long jobId, T payload, long token, int number) {}

  private final CoordinationService service;
  private final String name;
  private final Payloads<T> payloads;
  private final int priority;
  private final Duration delay;
  private final int maxAttempts;

  JobQueue(
      CoordinationService service,
      String name,
      Payloads<T> payloads,
      int priority,
      Duration delay,
      int maxAttempts) {
    this.service = service;
    this.name = name;
    this.payloads = payloads;
    this.priority = priority;
    this.delay = delay;
    this.maxAttempts = maxAttempts;
  }

  /** Returns a view that enqueues with this priority, from 0 to 9. The default is 5; 9 is first. */
  public JobQueue<T> withPriority(int priority) {
    return new JobQueue<>(service, name, payloads, priority, delay, maxAttempts);
  }

  /** Returns a view whose jobs start after this delay, of at most one year. */
  public JobQueue<T> withDelay(Duration delay) {
    return new JobQueue<>(service, name, payloads, priority, delay, maxAttempts);
  }

  /** Returns a view whose jobs are dead-lettered after this many attempts. The default is 3. */
  public JobQueue<T> withMaxAttempts(int maxAttempts) {
    return new JobQueue<>(service, name, payloads, priority, delay, maxAttempts);
  }

  /** Adds a job, and returns its id. */
  public CompletionStage<Long> enqueue(T payload) {
    return Stages.call(
        () -> {
          String text = payloads.write(payload);
          var request = new Job.Enqueue(name, text, priority, delay.toMillis(), maxAttempts);
          return service.ask(request).thenApply(Job.Enqueued::job);
        });
  }

  /**
   * Starts a worker that runs one job at a time. An attempt fails if its payload cannot be read,
   * the work throws or fails, {@code troupe.coordination.job-timeout} passes, or the worker is
   * cancelled. At shutdown the worker takes no further job, and the phase {@code
   * service-requests-done} waits for the one that runs.
   */
  public Cancellable process(Function<Attempt<T>, ? extends CompletionStage<?>> work) {
    Function<Job.Taken, Attempt<T>> typed =
        job -> new Attempt<>(job.job(), payloads.read(job.payload()), job.token(), job.attempt());
    Function<Job.Taken, CompletionStage<?>> guarded =
        job -> Stages.call(() -> work.apply(typed.apply(job)).thenApply(result -> job));
    var worker = Worker.create(service.protocol(), name, service.settings.jobTimeout(), guarded);
    var shutdown = new CompletableFuture<Done>();
    return service.workers.start(
        Worker.until(shutdown, worker),
        () -> {
          shutdown.complete(Done.done());
          return new CompletableFuture<>(); // The worker stops by itself.
        });
  }
}

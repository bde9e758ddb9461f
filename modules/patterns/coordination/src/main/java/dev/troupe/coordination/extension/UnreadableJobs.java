package dev.troupe.coordination.extension;

import dev.troupe.coordination.Requests;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.core.extension.UnreadableData;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports the jobs that a worker could not read, for as long as no other worker takes them. It asks
 * the queue, because a busy worker does not meet them again. Thread-safe.
 */
final class UnreadableJobs {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final CoordinationService service;
  private final String queue;
  private final AtomicBoolean isPolling = new AtomicBoolean();
  private volatile boolean hasMetAny;

  UnreadableJobs(CoordinationService service, String queue) {
    this.service = service;
    this.queue = queue;
  }

  void met(long job, String reason) {
    hasMetAny = true;
    if (isPolling.compareAndSet(false, true)) {
      pollLater(job, reason);
    }
  }

  boolean hasMetAny() {
    return hasMetAny;
  }

  private void pollLater(long job, String reason) {
    var system = service.protocol().system();
    system.scheduler().scheduleOnce(INTERVAL, () -> poll(job, reason), system.executionContext());
  }

  private void poll(long job, String reason) {
    var _ =
        isWaiting(job)
            .whenComplete(
                (waits, failure) -> {
                  if (failure == null && waits) {
                    UnreadableData.of(service.protocol().system())
                        .report(
                            "a job of the queue '%s'".formatted(queue),
                            "job %d: %s".formatted(job, reason));
                    pollLater(job, reason);
                  } else {
                    isPolling.set(false);
                  }
                });
  }

  /** The count alone would include other jobs, on their way to a worker that can read them. */
  private CompletionStage<Boolean> isWaiting(long job) {
    return service
        .ask(new Claims.CountReady(queue, List.of(Claims.Lane.UNREADABLE)))
        .thenCombine(
            service.ask(new Requests.FindJob(job)),
            (lane, found) -> lane.ready() > 0 && found.queue().isPresent());
  }
}

package dev.troupe.coordination.extension;

import dev.troupe.coordination.Requests;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Enqueues the ticks of one schedule. It runs on every node that has the schedule: a
 * compare-and-set on the {@link TickHistory}, in the same log entry as the job, lets one of them
 * win.
 */
final class Ticker {
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);
  private static final Duration MAX_CLOCK_STEP = Duration.ofSeconds(10);

  private final CoordinationService service;
  private final NodeContext node;
  private final String key;
  private final CronSchedule schedule;
  private final Function<Instant, Job.Enqueue> job;
  private final JsonValues<TickHistory> json;
  private final FailureReporter failures;
  private final Runner runner;

  // One check runs at a time, and its stage may change these.
  private volatile Instant since;
  private volatile Instant handled;

  /** The wall time at which the monotonic clock was zero. It changes when the wall clock is set. */
  private Instant origin;

  Ticker(
      CoordinationService service,
      String queue,
      String name,
      CronSchedule schedule,
      Function<Instant, Job.Enqueue> job) {
    this.service = service;
    this.node = service.protocol().node();
    this.key = "troupe/schedules/" + queue + "/" + name;
    this.schedule = schedule;
    this.job = job;
    this.json = JsonValues.of(service.protocol().system(), TickHistory.class);
    this.failures =
        FailureReporter.of(service.protocol().system(), FailureReporter.Kind.JOB, queue);
    this.runner =
        new Runner(service.protocol().system(), "schedule", queue + "/" + name, CallLimit.NONE);
    this.since = node.wall().now();
    this.origin = since.minusNanos(node.monotonic().nanos());
  }

  /** Each message is the delay until the next check. */
  Behavior<Duration> behavior() {
    return Behaviors.withTimers(
        timers -> {
          timers.startSingleTimer(Duration.ZERO, Duration.ZERO);
          return Behaviors.receive(
              (context, delay) -> {
                if (delay.isPositive()) {
                  timers.startSingleTimer(
                      Duration.ZERO, Collections.min(List.of(delay, MAX_DELAY)));
                } else {
                  context.pipeToSelf(
                      Callbacks.stage(this::check),
                      (next, failure) -> failure == null ? next : failed(failure));
                }
                return Behaviors.same();
              });
        });
  }

  private Duration failed(Throwable failure) {
    failures.attemptFailed(key, failure);
    return RETRY_DELAY;
  }

  private CompletionStage<Duration> check() {
    Instant now = node.wall().now();
    Duration step = Duration.between(origin, now.minusNanos(node.monotonic().nanos()));
    origin = origin.plus(step);
    if (step.abs().compareTo(MAX_CLOCK_STEP) > 0) {
      node.trace().emit("schedule-clock-stepped", "schedule", key, "seconds", step.toSeconds());
      return CompletableFuture.completedStage(MAX_DELAY);
    }
    since = Collections.min(List.of(since, now));
    Instant tick = schedule.latest(now);
    if (tick.equals(handled)) {
      return CompletableFuture.completedStage(schedule.untilNext(now));
    }
    return service
        .ask(new Key.Get(key))
        .thenCompose(entry -> record(entry, tick))
        .thenApply(
            isRecorded -> {
              if (isRecorded) {
                handled = tick;
              }
              return Duration.ZERO;
            });
  }

  /** Records a new schedule or tick. Returns false if another node wrote first. */
  private CompletionStage<Boolean> record(Key.Entry entry, Instant tick) {
    var stored = entry.value().map(json::read).orElse(new TickHistory("", since, List.of()));
    boolean isSame = schedule.isSameAs(stored.schedule());
    if (isSame && stored.since().isBefore(since)) {
      since = stored.since();
    }
    boolean isDue = tick.isAfter(since) && !stored.contains(tick);
    if (isSame && !isDue) {
      return CompletableFuture.completedStage(true);
    }
    var history = new TickHistory(schedule.text(), since, stored.ranges());
    if (isDue) {
      history = history.plus(new TickHistory.Range(schedule.latest(tick.minusSeconds(1)), tick));
    }
    var unchanged = List.of(Key.Condition.revision(key, entry.revision()));
    var write = new Key.Write(0, unchanged, List.of(Key.Operation.put(key, json.write(history))));
    if (!isDue) {
      return service.ask(write).thenApply(Key.Written.class::isInstance);
    }
    return runner
        .call(
            new Attempt(tick.toString(), "payload", 1, service.settings.jobTimeout()),
            () -> job.apply(tick))
        .result()
        .thenCompose(enqueue -> service.ask(new Requests.WriteAndEnqueue(write, enqueue)))
        .thenApply(Key.Written.class::isInstance);
  }
}

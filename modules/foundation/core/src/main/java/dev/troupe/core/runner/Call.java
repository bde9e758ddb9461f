package dev.troupe.core.runner;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.monitoring.Spans;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.japi.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * One call of the application's code. Its listeners run on any thread, and must not block.
 * Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Call<T extends @Nullable Object> {

  private enum Phase {
    WAITING,
    OPEN,
    ABANDONED,
    ENDED,
    WITHDRAWN
  }

  final Lane lane;
  private final Runner runner;
  private final CallEnvironment environment;
  private final Attempt attempt;
  private final StageTracker stages;
  private final boolean isComputation;
  private final Function<Steps, CompletionStage<T>> code;
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private final CompletableFuture<T> successAfterAbandonment = new CompletableFuture<>();
  private final CompletableFuture<Done> timedOut = new CompletableFuture<>();
  private Phase phase = Phase.WAITING;
  private Cancellable timer = Cancellable.alreadyCancelled();
  private Runnable interrupter = () -> {};
  private boolean isInterrupted;
  private int stepNumber;
  private volatile Consumer<Runnable> interceptor = Runnable::run;
  private volatile Executor span = Runnable::run;

  Call(
      Runner runner,
      Lane lane,
      Attempt attempt,
      boolean isComputation,
      Function<Steps, CompletionStage<T>> code) {
    this.runner = runner;
    this.lane = lane;
    this.environment = runner.environment;
    this.attempt = attempt;
    this.stages = new StageTracker(attempt, environment.rejectsDroppedStages, this::reportSkipped);
    this.isComputation = isComputation;
    this.code = code;
  }

  String kind() {
    return runner.kind;
  }

  /** Returns whether a guard inside the code has retried a request that may have arrived. */
  public boolean hasRepeatedRequest() {
    return stages.hasRepeatedRequest();
  }

  /** Names the code, such as "the job mail". */
  public String describe() {
    return "the %s %s".formatted(runner.kind, runner.name);
  }

  public Attempt attempt() {
    return attempt;
  }

  /**
   * Returns the outcome, however late it is. Only then may the item be retried or compensated.
   *
   * @return fails with what the code threw; with {@link TimeoutException} if it was abandoned, or
   *     failed after its timeout without refusing; with {@link CancellationException} if it was
   *     withdrawn
   */
  public CompletionStage<T> result() {
    return result;
  }

  /** Runs the listener when the timeout has passed, before the thread is interrupted. */
  public void onTimeout(Runnable listener) {
    CompletionStage<Done> stage = timedOut;
    stage.thenRun(listener);
  }

  /** Runs the listener if the call succeeds after {@link #result} has reported it as abandoned. */
  public void onSuccessAfterAbandonment(Consumer<T> listener) {
    CompletionStage<T> stage = successAfterAbandonment;
    stage.thenAccept(listener);
  }

  /** Runs a task now, so that its log lines have the ids of the call's span, even an ended one. */
  public void inSpan(Runnable task) {
    span.execute(task);
  }

  /** Prevents the call unless it has started, and returns whether it did. */
  public boolean withdraw() {
    if (!advance(Phase.WAITING, Phase.WITHDRAWN)) {
      return false;
    }
    fail(new CancellationException("The call was withdrawn before it started"));
    return true;
  }

  public synchronized boolean isWithdrawn() {
    return phase == Phase.WITHDRAWN;
  }

  /** Interrupts the function, if it has not returned. The call stays open. */
  public void interrupt() {
    interceptor.accept(this::interruptNow);
  }

  /** Passes each later interrupt to the hook, which may prepare, delay or drop it. */
  public void interceptInterrupts(Consumer<Runnable> hook) {
    interceptor = hook;
  }

  private synchronized void interruptNow() {
    isInterrupted = true;
    interrupter.run();
  }

  private synchronized boolean advance(Phase from, Phase to) {
    if (phase != from) {
      return false;
    }
    phase = to;
    timer.cancel();
    return true;
  }

  /** Returns false if the call was withdrawn. */
  boolean start() {
    synchronized (this) {
      if (!advance(Phase.WAITING, Phase.OPEN)) {
        return false;
      }
      startTimer(attempt.timeout());
    }
    try {
      environment.threads.start("troupe-" + runner.kind + "-" + runner.name, this::run);
    } catch (OutOfMemoryError noThread) {
      // Failing at once would start the next waiting call on this stack, and so on.
      environment.schedule(Duration.ofSeconds(1), () -> failed(noThread));
    }
    return true;
  }

  private void run() {
    CompletionStage<T> stage;
    setInterrupter(environment.threads.interrupter());
    try {
      MDC.put("troupeKind", runner.kind);
      MDC.put("troupeName", runner.name);
      MDC.put("troupeItem", attempt.item());
      MDC.put("troupeStep", attempt.step());
      MDC.put("troupeAttempt", Integer.toString(attempt.number()));
      stage = Callbacks.stage(this::callInSpan);
    } finally {
      MDC.clear();
      setInterrupter(() -> {});
      Thread.interrupted(); // The listeners must not see an interrupt.
    }
    if (environment.threads.hasCrashed()) {
      return;
    }
    runner.turns.end(this);
    stage.whenComplete(
        (value, failure) -> {
          if (failure == null) {
            succeeded(value);
          } else {
            failed(Callbacks.cause(failure));
          }
        });
  }

  private CompletionStage<T> callInSpan() {
    var subject =
        new Spans.Subject(
            runner.kind,
            runner.name,
            attempt.item(),
            attempt.step(),
            attempt.number(),
            attempt.trace());
    return environment.monitoring.spans().around(subject, this::callCode);
  }

  private CompletionStage<T> callCode(Executor startedSpan) {
    span = startedSpan;
    Callable<CompletionStage<T>> body = () -> code.apply(this::beginStep);
    return runner.isUnattended() ? stages.run(body) : Callbacks.stage(body);
  }

  private synchronized void beginStep(String step, Duration timeout) {
    if (phase != Phase.OPEN) {
      throw new CancellationException("An earlier step has timed out");
    }
    MDC.put("troupeStep", step);
    timer.cancel();
    startTimer(timeout);
  }

  private synchronized void startTimer(Duration timeout) {
    int step = ++stepNumber;
    timer =
        environment.schedule(
            timeout, isComputation ? () -> abandonStep(step, timeout) : this::timeOut);
  }

  private synchronized void setInterrupter(Runnable next) {
    interrupter = next;
    if (isInterrupted) {
      next.run();
    }
  }

  private void succeeded(T value) {
    if (advance(Phase.OPEN, Phase.ENDED)) {
      runner.release(this, true);
      result.complete(value);
      runner.dispatch();
    } else if (!isComputation) {
      report("abandoned-call-succeeded");
      successAfterAbandonment.complete(value);
    }
  }

  private void failed(Throwable failure) {
    if (advance(Phase.OPEN, Phase.ENDED)) {
      boolean isRefusal = FailureKind.of(failure) == FailureKind.REFUSAL;
      if (isRefusal && !timedOut.isDone()) {
        runner.refused(this);
      }
      fail(
          isRefusal
              ? failure
              : stages
                  .key()
                  .explained(timedOut.isDone() ? timeout("").initCause(failure) : failure));
    }
  }

  private void fail(Throwable failure) {
    runner.release(this, false);
    if (runner.hasLimitHalved(lane)) {
      report("call-limit-lowered");
    }
    result.completeExceptionally(failure);
    runner.dispatch();
  }

  private void timeOut() {
    synchronized (this) {
      if (phase != Phase.OPEN) {
        return;
      }
      var wait = Collections.max(List.of(environment.abandonAfter, attempt.timeout()));
      timer = environment.schedule(wait, this::abandon);
    }
    report("call-timed-out");
    timedOut.complete(Done.done());
    interrupt();
  }

  private void abandon() {
    if (!stages.hasReturned() && advance(Phase.OPEN, Phase.ABANDONED)) {
      report("call-abandoned");
      interrupt();
      fail(timeout(", and was abandoned while it may still be running"));
    }
  }

  private void abandonStep(int step, Duration timeout) {
    synchronized (this) {
      if (step != stepNumber || !advance(Phase.OPEN, Phase.ABANDONED)) {
        return;
      }
    }
    interrupt();
    fail(
        new TimeoutException("its code did not return within %d ms".formatted(timeout.toMillis())));
  }

  private TimeoutException timeout(String consequence) {
    return new TimeoutException(
        "'%s' did not complete in time (%d ms)%s"
            .formatted(attempt.step(), timeoutMillis(), consequence));
  }

  private long timeoutMillis() {
    return Actors.capped(attempt.timeout()).toMillis();
  }

  private void report(String event) {
    report(event, "timeout", timeoutMillis());
  }

  private void report(String event, String detail, Object value) {
    Object[] details = {
      "kind", runner.kind, "name", runner.name, "item", attempt.item(), detail, value
    };
    inSpan(() -> environment.monitoring.emit(event, details));
  }

  private void reportSkipped(Throwable failure) {
    report("skipped-stage-failed", "reason", failure.toString());
  }
}

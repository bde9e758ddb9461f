package dev.troupe.starter.testnode;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.extension.Handles;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.LoggerFactory;

/** One wait of a test, in real time. Its failure shows the unfinished sagas. */
final class Wait implements SkippedTime.Waiter {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_SAGAS_PER_STATUS = 3;
  private static final String TIME_FACTOR = "pekko.actor.testkit.typed.timefactor";

  private final ActorSystem<?> system;
  private final WatchedThreads calls;
  private final Duration timeout;
  private final long began = System.nanoTime();
  private long progressedAt = began;
  private long activeAt = began;
  private boolean hasWarned;

  Wait(ActorSystem<?> system, WatchedThreads calls) {
    this.system = system;
    this.calls = calls;
    var config = system.settings().config();
    double factor = config.hasPath(TIME_FACTOR) ? config.getDouble(TIME_FACTOR) : 1;
    this.timeout = Duration.ofNanos(Math.round(TIMEOUT.toNanos() * factor));
  }

  boolean isOver() {
    long now = System.nanoTime();
    return now - activeAt >= timeout.toNanos() || now - began >= MAX_TIMEOUTS * timeout.toNanos();
  }

  @Override
  public void progressed() {
    progressedAt = System.nanoTime();
    activeAt = progressedAt;
  }

  void sleep() {
    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    if (Thread.currentThread().isInterrupted()) {
      throw new AssertionError("The wait was interrupted");
    }
  }

  @Override
  public void pause(String work) {
    if (calls.isAnyActive()) {
      activeAt = System.nanoTime();
    }
    boolean isOver = isOver();
    boolean hasProgress = System.nanoTime() - progressedAt < timeout.toNanos();
    if (isOver) {
      throw failure(
          hasProgress
              ? work
                  + ", while work kept falling due. Skip less time, or fix what keeps being retried"
              : work);
    } else if (!hasProgress && !hasWarned) {
      hasWarned = true;
      LoggerFactory.getLogger(Wait.class)
          .warn(
              "A skip is still waiting for {}. A running call and its timeout follow real time",
              work);
    }
    sleep();
  }

  <T> T result(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException own
          ? own
          : new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      throw failure("a result. If that needs time to pass, call skip first");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("The wait was interrupted", e);
    }
  }

  private AssertionError failure(String awaited) {
    var text =
        new StringBuilder(
            "Waited %d ms for %s."
                .formatted(Duration.ofNanos(System.nanoTime() - began).toMillis(), awaited));
    for (Sagas<?> sagas : Handles.<Sagas<?>>all(system, Sagas.class).values()) {
      for (var status : List.of(SagaStatus.PARKED, SagaStatus.COMPENSATING, SagaStatus.RUNNING)) {
        unfinished(sagas, status).forEach(it -> text.append("\nUnfinished: ").append(it));
      }
    }
    var failure = new AssertionError(text.toString());
    calls.stackTraces().forEach(failure::addSuppressed);
    return failure;
  }

  private List<String> unfinished(Sagas<?> sagas, SagaStatus status) {
    var page =
        Asks.get(system)
            .<Saga.Command, Saga.Page>ask(
                sagas.orchestrator(),
                it ->
                    new Saga.ListSagas(
                        Optional.of(status), Optional.empty(), MAX_SAGAS_PER_STATUS, it),
                REPORT_TIMEOUT);
    return page
        .thenApply(Saga.Page::sagas)
        .exceptionally(unavailable -> List.of())
        .toCompletableFuture()
        .join()
        .stream()
        .map(it -> story(sagas, it))
        .toList();
  }

  private String story(Sagas<?> sagas, Saga.Summary saga) {
    Saga.GetReply reply =
        Asks.get(system)
            .<Saga.Command, Saga.GetReply>ask(
                sagas.orchestrator(), it -> new Saga.Get(saga.id(), it), REPORT_TIMEOUT)
            .exceptionally(unavailable -> new Saga.NoSuchSaga(saga.id()))
            .toCompletableFuture()
            .join();
    return reply instanceof Saga.Standing it ? SagaStory.of(sagas, it) : saga.toString();
  }
}

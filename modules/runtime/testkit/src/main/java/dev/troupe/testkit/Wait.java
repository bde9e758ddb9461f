package dev.troupe.testkit;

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
import org.apache.pekko.actor.testkit.typed.TestKitSettings;
import org.apache.pekko.actor.typed.ActorSystem;

/** One wait of a test, in real time. Its failure shows the unfinished sagas. */
final class Wait implements SkippedTime.Waiter {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_SAGAS_PER_STATUS = 3;

  private final ActorSystem<?> system;
  private final Duration timeout;
  private final long began = System.nanoTime();
  private long progressedAt = began;

  Wait(ActorSystem<?> system) {
    this.system = system;
    this.timeout = TestKitSettings.create(system).dilated(TIMEOUT);
  }

  boolean isOver() {
    long now = System.nanoTime();
    return now - progressedAt >= timeout.toNanos()
        || now - began >= MAX_TIMEOUTS * timeout.toNanos();
  }

  @Override
  public void progressed() {
    progressedAt = System.nanoTime();
  }

  void sleep() {
    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    if (Thread.currentThread().isInterrupted()) {
      throw new AssertionError("The wait was interrupted");
    }
  }

  @Override
  public void pause(String work) {
    if (isOver()) {
      boolean hasProgress = System.nanoTime() - progressedAt < timeout.toNanos();
      throw failure(
          hasProgress
              ? work
                  + ", while work kept falling due. Skip less time, or fix what keeps being retried"
              : work);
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
    return new AssertionError(text.toString());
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

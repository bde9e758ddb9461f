package dev.troupe.coordination.extension;

import dev.troupe.consensus.extension.Stages;
import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.Runner;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One call of {@code withLock}: an {@link Exclusive} that is stopped when the work completes. */
final class LockedCall implements HeldLock {

  private static final Duration LOOK_TIMEOUT = Duration.ofSeconds(1);

  private final CoordinationService service;
  private final String name;

  /** Empty after the timeout. Only the first completion counts, so the work starts at most once. */
  private final CompletableFuture<Optional<Exclusive.Held>> acquired = new CompletableFuture<>();

  private final CompletableFuture<Done> lost = new CompletableFuture<>();

  /** Unlike {@link #lost}, it does not complete while a shutdown still holds the lock. */
  private final CompletableFuture<Done> expired = new CompletableFuture<>();

  /** Completes when the lock is no longer needed. */
  private final CompletableFuture<Done> finished = new CompletableFuture<>();

  LockedCall(CoordinationService service, String name) {
    this.service = service;
    this.name = name;
  }

  <T> CompletionStage<T> run(
      Duration timeout, Function<HeldLock, ? extends CompletionStage<T>> work) {
    if (timeout.isNegative() || timeout.compareTo(Actors.MAX_DELAY) > 0) {
      throw RejectedException.byTroupe(
          "invalid lock timeout %s: use a duration from zero to 200 days".formatted(timeout));
    }
    CompletionStage<T> result =
        acquired
            .thenCompose(
                held ->
                    held.isPresent()
                        ? Stages.<T>work(() -> call(work)).thenApply(this::ifStillHeld)
                        : timedOut(timeout))
            .whenComplete((value, failure) -> finished.complete(Done.done()));
    var system = service.protocol().system();
    Runnable giveUp = () -> acquired.complete(Optional.empty());
    // Even a free lock takes two log entries.
    Duration limit = timeout.isZero() ? service.settings.timeout() : timeout;
    Runnable onQueued = timeout.isZero() ? giveUp : () -> {};
    var timer = Actors.schedule(system, limit, giveUp);
    var task = service.tasks.start(service.exclusive(name, this::hold, onQueued), this::drain);
    acquired.handle((held, failure) -> timer.cancel());
    finished.thenRun(task::cancel);
    return result;
  }

  private <T> CompletionStage<T> call(Function<HeldLock, ? extends CompletionStage<T>> work) {
    Call<T> call =
        Runner.callAlone(service.protocol().system(), "lock", "work", name, () -> work.apply(this));
    expired.thenRun(call::interrupt);
    return call.result();
  }

  /** Leaves the queue, unless the work has started. */
  void withdraw() {
    acquired.cancel(false);
  }

  private Behavior<?> hold(Exclusive.Held held) {
    if (!acquired.complete(Optional.of(held))) {
      return Behaviors.stopped(); // too late, or acquired again after a loss
    }
    return Behaviors.receive(Void.class).onSignal(PostStop.class, stop -> stopped()).build();
  }

  private Behavior<Void> stopped() {
    if (!finished.isDone()) {
      lost.complete(Done.done());
      expired.complete(Done.done());
    }
    return Behaviors.same();
  }

  /** A shutdown does not release the lock while the work runs. */
  private CompletionStage<?> drain() {
    acquired.completeExceptionally(new UnavailableException(about("this node is shutting down")));
    lost.complete(Done.done());
    return finished;
  }

  private <T> T ifStillHeld(T value) {
    if (!isValid()) {
      throw new OutcomeUnknownException(
          about("its lease expired during the work, so another holder may have worked too"));
    }
    return value;
  }

  private <T> CompletionStage<T> timedOut(Duration timeout) {
    finished.complete(Done.done());
    return service
        .ask(new Lock.Look(name), LOOK_TIMEOUT)
        .thenApply(
            view -> {
              String holder =
                  view.holders().stream()
                      .findFirst()
                      .map(it -> "; held by " + it.note())
                      .orElse("");
              throw new UnavailableException(
                  about("not acquired within " + timeout.toMillis() + " ms" + holder));
            });
  }

  private String about(String problem) {
    return "lock '%s': %s".formatted(Texts.cut(name, 100), problem);
  }

  @Override
  public long token() {
    return acquired.join().orElseThrow().token();
  }

  @Override
  public boolean isValid() {
    return !finished.isDone() && acquired.join().orElseThrow().lease().isValid();
  }

  @Override
  public CompletionStage<Done> lost() {
    return Runner.notification(service.protocol().system(), "lock", name, lost);
  }
}

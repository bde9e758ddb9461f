package dev.troupe.transactions.cqrs;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The runners of one view. Its writer, its queries and its operators do not wait for each other.
 */
final class ViewRunners {
  private static final int MAX_OPERATOR_REQUESTS = 4;

  /** Cancelling precedes the interrupt, which can close the files of an embedded database. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  final Runner events;
  final Runner queries;
  final Runner operators;
  private final Runner internal;
  private final ActorSystem<?> system;
  private final AtomicLong numbers = new AtomicLong();

  ViewRunners(ActorSystem<?> system, String view, ViewLimits limits) {
    this.system = system;
    this.events = new Runner(system, "view", view, CallLimit.NONE); // Stragglers has the limit.
    this.queries = new Runner(system, "view-query", view, CallLimit.strict(limits.maxQueries()));
    this.operators =
        new Runner(system, "view-status", view, CallLimit.strict(MAX_OPERATOR_REQUESTS));
    this.internal = new Runner(system, "view-sql", view, CallLimit.NONE);
  }

  /** Returns an item that no other call has. */
  String newItem() {
    return "request-" + numbers.incrementAndGet();
  }

  /** Runs Troupe's own SQL. It is never interrupted, because the database's timeouts end it. */
  <T> CompletionStage<T> sql(Callable<T> work) {
    return sql(internal, work);
  }

  /** Cancelling the result withdraws a call that has not begun. */
  <T> CompletionStage<T> sql(Runner runner, Callable<T> work) {
    return start(runner, newItem(), work);
  }

  /** Like {@link #sql(Callable)}, after the earlier calls for this item. */
  <T> CompletionStage<T> inTurn(String item, Callable<T> work) {
    return start(internal, item, work);
  }

  private static <T> CompletionStage<T> start(Runner runner, String item, Callable<T> work) {
    Call<T> call = runner.call(new Attempt(item, "sql", 1, Actors.MAX_DELAY), work);
    call.interceptInterrupts(interrupt -> {});
    return forward(call, new CompletableFuture<>());
  }

  /** Completes the result as the call does, and withdraws the call if the result is cancelled. */
  static <T> CompletionStage<T> forward(Call<T> call, CompletableFuture<T> result) {
    call.result()
        .handle(
            (value, failure) ->
                failure == null ? result.complete(value) : result.completeExceptionally(failure));
    CompletionStage<T> stage = result;
    stage.whenComplete((value, failure) -> call.withdraw());
    return stage;
  }

  /** Makes the timeout of a call, and any other interrupt, cancel its statements first. */
  void cancelBeforeInterrupt(Call<?> call, Supplier<LentConnection> connection) {
    call.interceptInterrupts(
        interrupt -> {
          sql(connection.get()::cancelStatements);
          after(GRACE, interrupt);
        });
  }

  /** Frees the connection of a call that ignores its interrupt. */
  void closeAfterInterrupt(Call<?> call, Supplier<LentConnection> connection) {
    Runnable close =
        () -> {
          if (!call.result().toCompletableFuture().isDone()) {
            sql(connection.get()::close);
          }
        };
    call.onTimeout(() -> after(GRACE.multipliedBy(2), close));
  }

  private void after(Duration delay, Runnable task) {
    try {
      Actors.schedule(system, delay, task);
    } catch (IllegalStateException terminated) {
      task.run();
    }
  }
}

package dev.troupe.transactions.cqrs;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.settings.Keys;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Runs blocking JDBC calls on their own dispatcher. */
record Blocking(
    ActorSystem<?> system, Executor threads, Duration queryTimeout, Duration applyTimeout) {

  static Blocking of(ActorSystem<?> system) {
    var keys = new Keys(system.settings().config());
    return new Blocking(
        system,
        system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.cqrs.dispatcher")),
        keys.duration("troupe.cqrs.query-timeout", Duration.ofMillis(1)),
        keys.duration("troupe.cqrs.apply-timeout", Duration.ofMillis(1)));
  }

  /** Returns a copy with any number of threads. */
  Blocking withSpareThreads() {
    var spare = DispatcherSelector.fromConfig("troupe.cqrs.spare-dispatcher");
    return new Blocking(system, system.dispatchers().lookup(spare), queryTimeout, applyTimeout);
  }

  <T> CompletionStage<T> call(Callable<T> work) {
    return complete(new CompletableFuture<>(), work);
  }

  /** Completes the result, unless it is cancelled or times out before the work has begun. */
  <T> CompletionStage<T> complete(CompletableFuture<T> result, Callable<T> work) {
    threads.execute(
        () ->
            Callbacks.call(
                () -> result.isDone() || result.complete(work.call()),
                result::completeExceptionally));
    return result;
  }

  /**
   * Gives a call of the application a timeout, and turns the database's failures into Troupe's
   * exceptions.
   */
  <T> CompletionStage<T> request(
      String view, CompletionStage<T> call, Function<String, TroupeException> onOutage) {
    var result = new CompletableFuture<T>();
    String late = "The view '%s' did not reply within %s (troupe.cqrs.query-timeout)";
    Runnable timeOut =
        () -> result.completeExceptionally(onOutage.apply(late.formatted(view, queryTimeout)));
    result.whenComplete(
        (value, failure) -> {
          if (failure != null) {
            call.toCompletableFuture().cancel(false);
          }
        });
    try {
      var timer = Actors.schedule(system, queryTimeout, timeOut);
      result.whenComplete((value, failure) -> timer.cancel());
    } catch (IllegalStateException terminated) {
      result.completeExceptionally(onOutage.apply("The actor system has terminated"));
    }
    call.whenComplete(
        (value, failure) -> {
          switch (Callbacks.cause(failure)) {
            case null -> result.complete(value);
            case SQLFeatureNotSupportedException e ->
                result.completeExceptionally(failure(view, e, RejectedException::byTroupe));
            case Throwable e -> result.completeExceptionally(failure(view, e, onOutage));
          }
        });
    return result;
  }

  static TroupeException failure(
      String view, Throwable cause, Function<String, TroupeException> type) {
    if (cause instanceof TroupeException own) {
      return own;
    }
    var failure = type.apply("A request to the view '%s' failed: %s".formatted(view, cause));
    failure.initCause(cause);
    return failure;
  }
}

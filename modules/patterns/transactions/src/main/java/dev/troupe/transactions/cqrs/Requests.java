package dev.troupe.transactions.cqrs;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Call;
import dev.troupe.core.sql.Sql;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Runs queries, gives requests their timeout, and turns failures into Troupe's exceptions. */
record Requests(View view) {
  <T> CompletionStage<T> query(ReadModel.Query<T> query) {
    var runners = view.runners();
    Duration timeout = view.isOfExtension() ? view.limits().queryTimeout() : Actors.MAX_DELAY;
    var queried = view.database().withTimeout(timeout.plus(view.limits().transactionTime()));
    var lent = new AtomicReference<>(new LentConnection());
    var result = new CompletableFuture<T>();
    Call<T> call =
        runners.queries.call(
            new Attempt(runners.newItem(), "query", 1, timeout),
            () -> {
              if (result.isDone()) {
                throw new CancellationException("The query was withdrawn");
              }
              return view.isOfExtension()
                  ? queried.read(guarded(query, lent), view::requireNotRolledBack)
                  : queried.read(query);
            });
    runners.cancelBeforeInterrupt(call, lent::get);
    runners.closeAfterInterrupt(call, lent::get);
    CompletionStage<T> reply = ViewRunners.forward(call, result);
    return view.isOfExtension() ? inTime(reply, UnavailableException::new) : reply;
  }

  /** A query runs again, with another connection, if a generation takes over meanwhile. */
  private <T> ReadModel.Query<T> guarded(
      ReadModel.Query<T> query, AtomicReference<LentConnection> lent) {
    return (connection, generation) -> {
      try {
        return Callbacks.call(
            () -> query.read(lent.get().lend(connection), generation),
            e -> {
              throw failure(
                  e,
                  Sql.isOutage(e) || Sql.isCancellation(e)
                      ? UnavailableException::new
                      : RejectedException::byTroupe);
            });
      } finally {
        lent.set(new LentConnection());
        Thread.interrupted(); // The rollback must not see an interrupt.
      }
    };
  }

  /** Cancels the call if the timeout passes, or the result is cancelled. */
  <T> CompletionStage<T> inTime(
      CompletionStage<T> call, Function<String, TroupeException> onOutage) {
    var result = new CompletableFuture<T>();
    CompletionStage<T> reply = result;
    Duration timeout = view.limits().queryTimeout();
    Runnable timeOut =
        () ->
            result.completeExceptionally(
                onOutage.apply(
                    "The view '%s' did not reply within %s (troupe.cqrs.query-timeout)"
                        .formatted(view.name(), timeout)));
    reply.whenComplete((value, failure) -> call.toCompletableFuture().cancel(false));
    try {
      var timer = Actors.schedule(view.system(), timeout, timeOut);
      reply.whenComplete((value, failure) -> timer.cancel());
    } catch (IllegalStateException terminated) {
      result.completeExceptionally(onOutage.apply("The actor system has terminated"));
    }
    call.whenComplete(
        (value, failure) -> {
          switch (Callbacks.cause(failure)) {
            case null -> result.complete(value);
            case SQLFeatureNotSupportedException e ->
                result.completeExceptionally(failure(e, RejectedException::byTroupe));
            case Throwable e -> result.completeExceptionally(failure(e, onOutage));
          }
        });
    return reply;
  }

  TroupeException failure(Throwable cause, Function<String, TroupeException> type) {
    if (cause instanceof TroupeException own) {
      return own;
    }
    var failure = type.apply("A request to the view '%s' failed: %s".formatted(view.name(), cause));
    failure.initCause(cause);
    return failure;
  }
}

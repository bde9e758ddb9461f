package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.Callbacks;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Runs blocking JDBC calls on their own dispatcher. */
record Blocking(Executor threads) {

  static Blocking of(ActorSystem<?> system) {
    return new Blocking(
        system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.cqrs.dispatcher")));
  }

  <T> CompletionStage<T> call(Callable<T> work) {
    var done = new CompletableFuture<T>();
    threads.execute(
        () -> Callbacks.call(() -> done.complete(work.call()), done::completeExceptionally));
    return done;
  }
}

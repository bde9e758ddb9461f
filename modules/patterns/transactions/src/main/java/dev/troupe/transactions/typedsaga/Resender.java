package dev.troupe.transactions.typedsaga;

import dev.troupe.core.ask.Asks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Sends idempotent requests to an actor that may be starting, or moving to another node. */
record Resender<Q>(ActorSystem<?> system, ActorRef<Q> target) {

  static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The timeout of a request for which the caller gives none. It outlasts a failover. */
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Resends a request, with the same reply address, until the first reply or the timeout. */
  <R> CompletionStage<R> ask(
      Function<ActorRef<R>, Q> request, Duration timeout, Supplier<RuntimeException> onTimeout) {
    var resending = new CompletableFuture<Cancellable>();
    Function<ActorRef<R>, Q> first =
        replyTo -> {
          Q message = request.apply(replyTo);
          Runnable resend = () -> target.tell(message);
          var scheduler = system.scheduler();
          resending.complete(
              scheduler.scheduleWithFixedDelay(
                  INTERVAL, INTERVAL, resend, system.executionContext()));
          return message;
        };
    return Asks.get(system)
        .ask(
            target,
            first,
            timeout.compareTo(Duration.ofMillis(1)) < 0 ? Duration.ofMillis(1) : timeout)
        .whenComplete((reply, failure) -> resending.thenAccept(Cancellable::cancel))
        .exceptionallyCompose(failure -> CompletableFuture.failedStage(onTimeout.get()));
  }
}

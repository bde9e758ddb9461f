package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.placement.Placement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends the requests of one call to an actor that may be starting, or moving to another node.
 *
 * @param call once it is complete or cancelled, nothing more is sent
 * @param resendNow causes one resend without a sign of loss
 */
record Resender(
    Placement placement,
    String target,
    CompletableFuture<?> call,
    Resends resends,
    CompletionStage<?> resendNow) {

  static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The timeout of a request for which the caller gives none. It outlasts a failover. */
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Below the limit of Pekko's scheduler. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(200);

  /** Returns the stage of a call, which fails only with a {@link TroupeException}. */
  static <R> CompletionStage<R> call(
      Placement placement, String target, Function<Resender, CompletionStage<R>> requests) {
    var call = new CompletableFuture<R>();
    Supplier<CompletionStage<R>> send =
        () ->
            requests.apply(
                new Resender(
                    placement,
                    target,
                    call,
                    Resends.ofHeld(target, placement.system()),
                    new CompletableFuture<>()));
    Callbacks.stage(() -> StoppedNode.guard(placement.system(), send))
        .handle(
            (result, failure) ->
                failure == null
                    ? call.complete(result)
                    : call.completeExceptionally(new CompletionException(classify(failure))));
    return call;
  }

  /** Returns a copy that detects a lost request by the replies to these others. */
  Resender among(Resends others) {
    return new Resender(placement, target, call, others, resendNow);
  }

  Resender resendingOn(CompletionStage<?> trigger) {
    return new Resender(placement, target, call, resends, trigger);
  }

  private static Throwable classify(Throwable failure) {
    return switch (Callbacks.cause(failure)) {
      case TroupeException e -> e;
      case JsonValues.UnreadableException e -> new UnavailableException(e.getMessage());
      case Throwable e -> new OutcomeUnknownException("The call failed: " + e).initCause(e);
    };
  }

  static Duration bounded(Duration timeout) {
    var positive = Collections.max(List.of(timeout, Duration.ofMillis(1)));
    return Collections.min(List.of(positive, MAX_TIMEOUT));
  }

  /**
   * Resends an idempotent request, with the same reply address, until the first reply or the
   * timeout.
   */
  <R> CompletionStage<R> ask(
      Function<ActorRef<R>, ?> request, Duration timeout, Supplier<RuntimeException> onTimeout) {
    return ask(request, Optional.of(it -> it), timeout, onTimeout);
  }

  <R> CompletionStage<R> askOnce(
      Function<ActorRef<R>, ?> request, Supplier<RuntimeException> onTimeout) {
    return ask(request, Optional.empty(), TIMEOUT, onTimeout);
  }

  /**
   * @param resent turns the request into the one to resend; empty to send it once
   */
  <R> CompletionStage<R> ask(
      Function<ActorRef<R>, ?> request,
      Optional<UnaryOperator<Object>> resent,
      Duration timeout,
      Supplier<RuntimeException> onTimeout) {
    var system = placement.system();
    var hasReply = new AtomicBoolean();
    var resending = new CompletableFuture<Runnable>();
    Consumer<ActorRef<R>> first =
        replyTo -> {
          Object message = request.apply(replyTo);
          placement.request(target, message, call);
          if (resent.isPresent()) {
            Runnable send =
                () -> {
                  // In this order, a caller that has its reply has seen every resend that is made.
                  Object again = resent.get().apply(message);
                  if (!hasReply.get()) {
                    placement.request(target, again, call);
                  }
                };
            resends.add(send);
            resending.complete(send);
            resendNow.thenRun(send);
          }
        };
    call.whenComplete((reply, failure) -> resending.thenAccept(it -> resends.remove(it, false)));
    return Replies.INSTANCE
        .in(system)
        .await(bounded(timeout), first)
        .whenComplete((reply, failure) -> hasReply.set(true))
        .whenComplete(
            (reply, failure) -> resending.thenAccept(it -> resends.remove(it, failure == null)))
        .exceptionallyCompose(failure -> CompletableFuture.failedStage(onTimeout.get()));
  }
}

package dev.troupe.management.endpoints;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.resilience.Guard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * Asks an actor on a given node, and maps failures to responses. If the actor has not been
 * discovered, or its protocol rejects the request, nothing was done. After a timeout the outcome is
 * unknown, unless the request was read-only.
 *
 * @param timeout how long to wait for a reply
 */
public record ActorClient(ActorSystem<?> system, NodeContext node, Duration timeout) {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /**
   * Returns this node's own actor.
   *
   * @param what see {@link #ask}
   */
  public <Q> LocalActor<Q> local(ProtocolKey<Q> key, String what) {
    return new LocalActor<>(this, key, what, Optional.empty());
  }

  /** Starts discovering the actor, so that it is ready for the first request. */
  public <Q> ActorClient discover(ProtocolKey<Q> key, NodeId host) {
    node.discovery().peers(key).find(host);
    return this;
  }

  /**
   * Returns whether the actor is discovered within the timeout. The first lookup takes a moment.
   */
  public <Q> CompletionStage<Boolean> isDiscovered(ProtocolKey<Q> key, NodeId host) {
    return isDiscovered(key, host, timeout.dividedBy(POLL_INTERVAL.toMillis()).toMillis());
  }

  private <Q> CompletionStage<Boolean> isDiscovered(ProtocolKey<Q> key, NodeId host, long polls) {
    if (polls <= 0 || node.discovery().peers(key).find(host).isPresent()) {
      return CompletableFuture.completedFuture(polls > 0);
    }
    return Patterns.after(
        POLL_INTERVAL, system, () -> isDiscovered(key, host, polls - 1).toCompletableFuture());
  }

  /**
   * Sends a request that may have effects.
   *
   * @param what describes the actor for error messages: {@code the stock}
   * @return the reply, or a failure with {@link RequestFailed}
   */
  public <Q, R> CompletionStage<R> ask(
      ProtocolKey<Q> key, NodeId host, String what, Function<ActorRef<R>, Q> request) {
    return ask(
        key, host, what, request, new RequestFailed(504, late(what, host) + Response.UNKNOWN));
  }

  /** Sends a read-only request, for which a timeout means that nothing was done. */
  public <Q, R> CompletionStage<R> query(
      ProtocolKey<Q> key, NodeId host, String what, Function<ActorRef<R>, Q> request) {
    String late = late(what, host) + ": nothing was done, try again";
    return ask(key, host, what, request, new RequestFailed(503, late));
  }

  private String late(String what, NodeId host) {
    return "%s on %s did not answer within %d s".formatted(what, host, timeout.toSeconds());
  }

  private <Q, R> CompletionStage<R> ask(
      ProtocolKey<Q> key,
      NodeId host,
      String what,
      Function<ActorRef<R>, Q> request,
      RequestFailed onTimeout) {
    var found = node.discovery().peers(key).find(host);
    if (found.isEmpty()) {
      return CompletableFuture.failedFuture(notFound(what, host));
    }
    return ask(found.get(), what, request, onTimeout);
  }

  /** Sends a request to an actor that needs no discovery. */
  public <Q, R> CompletionStage<R> ask(
      ActorRef<Q> actor, String what, Function<ActorRef<R>, Q> request, RequestFailed onTimeout) {
    CompletionStage<R> reply = Asks.get(system).ask(actor, request, timeout);
    return reply.handle(
        (response, failure) -> {
          if (failure != null) {
            throw failed(what, Guard.cause(failure), onTimeout);
          }
          return response;
        });
  }

  static RequestFailed notFound(String what, NodeId host) {
    return new RequestFailed(
        503, "%s on %s is not found: nothing was done, try again".formatted(what, host));
  }

  private static RequestFailed failed(String what, Throwable cause, RequestFailed onTimeout) {
    return switch (cause) {
      case TimeoutException late -> onTimeout;
      // Protocol messages validate their arguments in their constructors.
      case IllegalArgumentException refused -> new RequestFailed(400, refused.getMessage());
      default ->
          new RequestFailed(500, "%s could not be asked: %s".formatted(what, cause.getMessage()));
    };
  }

  /** Returns all replies in order, or a failure. */
  public static <T> CompletionStage<List<T>> all(List<CompletionStage<T>> stages) {
    var futures = stages.stream().map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
  }
}

package dev.troupe.node.endpoints;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.api.Answer;
import dev.troupe.resilience.Guard;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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

  private static final Duration LOOK_EVERY = Duration.ofMillis(50);

  /** A failed ask, with the error response for the client. */
  static final class NoAnswer extends RuntimeException {
    private final transient Answer answer;

    NoAnswer(Answer answer) {
      super(answer.body().toString(), null, false, false);
      this.answer = answer;
    }
  }

  /** Starts discovering the actor, so that it is ready for the first request. */
  public <Q> ActorClient lookFor(ProtocolKey<Q> key, NodeId home) {
    node.discovery().peers(key).find(home);
    return this;
  }

  /**
   * Returns whether the actor is discovered within the timeout. The first lookup takes a moment.
   */
  public <Q> CompletionStage<Boolean> isHeardOf(ProtocolKey<Q> key, NodeId home) {
    return isHeardOf(key, home, timeout.dividedBy(LOOK_EVERY.toMillis()).toMillis());
  }

  private <Q> CompletionStage<Boolean> isHeardOf(ProtocolKey<Q> key, NodeId home, long looks) {
    if (looks <= 0 || node.discovery().peers(key).find(home).isPresent()) {
      return CompletableFuture.completedFuture(looks > 0);
    }
    return Patterns.after(
        LOOK_EVERY, system, () -> isHeardOf(key, home, looks - 1).toCompletableFuture());
  }

  /**
   * Sends a request that may have effects.
   *
   * @param what describes the actor for error messages: {@code the stock}
   * @return the reply, or a failure with {@link NoAnswer}
   */
  public <Q, R> CompletionStage<R> ask(
      ProtocolKey<Q> key, NodeId home, String what, Function<ActorRef<R>, Q> question) {
    return ask(key, home, what, question, Answer.unknown(late(what, home)));
  }

  /** Sends a read-only request, for which a timeout means that nothing was done. */
  public <Q, R> CompletionStage<R> look(
      ProtocolKey<Q> key, NodeId home, String what, Function<ActorRef<R>, Q> question) {
    String late = late(what, home) + ": nothing was done, try again";
    return ask(key, home, what, question, Answer.error(503, late));
  }

  private String late(String what, NodeId home) {
    return "%s on %s did not answer within %d s".formatted(what, home, timeout.toSeconds());
  }

  private <Q, R> CompletionStage<R> ask(
      ProtocolKey<Q> key,
      NodeId home,
      String what,
      Function<ActorRef<R>, Q> question,
      Answer silence) {
    var found = node.discovery().peers(key).find(home);
    if (found.isEmpty()) {
      return CompletableFuture.failedFuture(
          new NoAnswer(
              Answer.error(
                  503,
                  "%s on %s is not found: nothing was done, try again".formatted(what, home))));
    }
    CompletionStage<R> reply = Asks.get(system).ask(found.get(), question, timeout);
    return reply.handle(
        (answer, failure) -> {
          if (failure != null) {
            throw new NoAnswer(noAnswer(what, Guard.cause(failure), silence));
          }
          return answer;
        });
  }

  private static Answer noAnswer(String what, Throwable cause, Answer silence) {
    return switch (cause) {
      case TimeoutException late -> silence;
      // Protocol messages validate their arguments in their constructors.
      case IllegalArgumentException refused -> Answer.error(400, refused.getMessage());
      default -> Answer.error(500, "%s could not be asked: %s".formatted(what, cause.getMessage()));
    };
  }

  /** Maps a reply, or a failure to get one, to the response. */
  public static <R> CompletionStage<Answer> told(
      CompletionStage<R> reply, Function<R, Answer> answer) {
    return reply.handle(
        (found, failure) -> {
          if (failure == null) {
            return answer.apply(found);
          }
          if (Guard.cause(failure) instanceof NoAnswer none) {
            return none.answer;
          }
          throw new CompletionException(failure);
        });
  }
}

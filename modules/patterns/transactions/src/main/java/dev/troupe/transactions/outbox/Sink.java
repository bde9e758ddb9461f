package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.ask.Asks;
import dev.troupe.resilience.deadline.Deadline;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The destination of an outbox. After a crash it can receive messages again; those of one key are
 * then in order from the first duplicate on. An attempt that has timed out may still arrive later.
 */
@FunctionalInterface
public interface Sink {

  /**
   * Makes one attempt to deliver a message. It may block, and is then called for other keys after
   * 500 ms.
   *
   * @param deadline by which the stage should complete. The key waits beyond it, and a late receipt
   *     counts
   * @return the receipt. If the stage fails, the message is retried with backoff, and later
   *     messages of its key wait. A failure that implements {@link
   *     dev.troupe.resilience.retry.RetryAfter} lengthens the delay, to at most an hour. A {@code
   *     RejectedException} of the application is a refusal
   */
  CompletionStage<Receipt> send(Message message, Deadline deadline);

  /** A message as an actor receives it. The actor replies with a {@link Receipt}. */
  record Delivery(Message message, ActorRef<Receipt> replyTo) implements Wire {}

  /**
   * Returns a sink that delivers to local or remote actors, such as a {@link Topic}.
   *
   * @param receiver finds the actor for a message; if it returns empty, the attempt fails and is
   *     retried
   */
  static Sink actors(
      ActorSystem<?> system, Function<Message, Optional<ActorRef<Delivery>>> receiver) {
    return (message, deadline) ->
        receiver
            .apply(message)
            .map(
                it ->
                    Asks.get(system)
                        .<Delivery, Receipt>ask(
                            it, replyTo -> new Delivery(message, replyTo), deadline.left()))
            .orElseGet(
                () ->
                    CompletableFuture.failedStage(
                        new IllegalStateException("no receiver was found for " + message.id())));
  }

  /**
   * Returns a sink that POSTs each payload to an HTTP endpoint, as JSON unless the request sets a
   * {@code Content-Type}. The {@code Idempotency-Key} header holds {@link Message#uniqueId}, as in
   * {@code "order|17/3/1767225600123"}. For events from before an upgrade from version 0.2 it holds
   * {@link Message#id}, as it did then, provided that this sink is passed to the outbox without a
   * wrapper.
   *
   * <p>A 2xx status acknowledges the message. A 4xx status other than 408, 409, 425 and 429 refuses
   * it. Any other status is retried, no sooner than a {@code Retry-After} header asks.
   *
   * @param client must not follow redirects, which is the default
   * @param request the URI and any further headers
   * @throws IllegalArgumentException if the client follows redirects
   */
  static Sink webhook(ActorSystem<?> system, HttpClient client, HttpRequest request) {
    return new UpgradeAwareSink(
        webhook(system, client, request, Message::uniqueId),
        webhook(system, client, request, message -> message.id().toString()));
  }

  /**
   * Returns a webhook with another {@code Idempotency-Key}. With {@link Message#id}, an endpoint
   * discards new messages as duplicates after the sender's journal was lost or restored from a
   * backup.
   *
   * @throws IllegalArgumentException if the client follows redirects
   */
  static Sink webhook(
      ActorSystem<?> system,
      HttpClient client,
      HttpRequest request,
      Function<Message, String> idempotencyKey) {
    return new Webhook(system, client, request, idempotencyKey);
  }
}

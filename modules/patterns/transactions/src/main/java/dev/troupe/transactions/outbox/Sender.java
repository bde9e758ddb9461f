package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import dev.troupe.resilience.retry.RetryAfter;
import dev.troupe.text.Texts;
import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.outbox.MessageMapper.Mapped;
import dev.troupe.transactions.outbox.MessageMapper.Skipped;
import dev.troupe.transactions.outbox.Receipt.Refused;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.placement.Workers;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/** Makes single delivery attempts, and decides whether and when to retry. Used by one actor. */
final class Sender {

  /** A receiver cannot block a key for longer than this with one {@code Retry-After}. */
  private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  /** A failing payload function rarely recovers by itself, so it gets few attempts. */
  private static final int MAX_MAPPING_ATTEMPTS = 10;

  /** The outcome of one attempt. */
  sealed interface Outcome extends Wire {}

  record Acknowledged() implements Outcome {}

  /** The message was refused or has used up its attempts, and becomes a dead letter. */
  record Undeliverable(String reason) implements Outcome {}

  /**
   * The message is to be sent again after the delay.
   *
   * @param isCounted false if this build cannot read the message or its worker is lost, which costs
   *     no attempt
   */
  record Failed(String reason, Duration delay, boolean isCounted) implements Outcome {}

  /** An attempt for a worker to make; the reply is its {@link Outcome}. */
  record Send(Message message, boolean isLast, Duration backoff, ActorRef<Object> replyTo)
      implements Workers.Task {}

  private final NodeContext node;
  private final OutboxSettings settings;
  private final MessageMapper mapper;
  private final Sink sink;
  private final Optional<Workers> workers;
  private final TimeLimiter limiter;
  private final RandomGenerator jitter;
  private final FailureReporter failures;

  Sender(OutboxContext outbox, Sink sink, Optional<Workers> workers) {
    this.node = outbox.node();
    this.settings = outbox.settings();
    this.failures = outbox.failures();
    this.workers = workers;
    this.mapper = outbox.mapper();
    this.sink = sink;
    this.limiter = new TimeLimiter(outbox.system(), settings.timeout(), /* reserve= */ 0);
    this.jitter = node.random("outbox-" + failures.name());
  }

  /**
   * Sends a message. If its payload function has failed so far, it first calls that again.
   *
   * @return never fails
   */
  CompletionStage<Outcome> attempt(Item item, OutboxState state) {
    item.attempts++;
    item.unmapped = item.unmapped.map(mapper::reread);
    Duration backoff = settings.retries().delay(item.attempts, jitter);
    boolean isLast = item.attempts >= settings.retries().maxAttempts();
    // An event that could not be mapped is in the item if it was read from the journal, and in the
    // state if it was redriven.
    var mapping =
        item.unmapped
            .map(event -> mapper.map(event, item.message.part()))
            .or(() -> state.unmapped(item.message).map(mapper::retry))
            .orElseGet(() -> new Mapped(item.message));
    return switch (mapping) {
      case Mapped(var message) -> {
        item.message = item.message.withPayload(message.payload());
        item.unmapped = Optional.empty();
        item.problem = Optional.empty();
        yield sink instanceof UpgradeAwareSink aware && state.predatesUpgrade(item.message)
            ? send(aware.former(), item.message.published(), isLast, backoff)
            : delegate(item.message.published(), isLast, backoff);
      }
      // The payload function failed earlier and now skips the event, which counts as sent.
      case Skipped() -> CompletableFuture.completedStage(new Acknowledged());
      case MessageMapper.Failed(var message, Throwable cause) -> {
        String reason =
            "the payload function failed for event %d of %s: %s"
                .formatted(message.sequence(), message.key(), FailureReporter.reason(cause));
        item.problem = Optional.of(reason);
        boolean isExhausted = isLast || item.attempts >= MAX_MAPPING_ATTEMPTS;
        yield CompletableFuture.completedStage(
            failed(message.id(), cause, reason, isExhausted, backoff));
      }
    };
  }

  /** Sends through the message's worker, or from this node if there is none that can take it. */
  private CompletionStage<Outcome> delegate(Message message, boolean isLast, Duration backoff) {
    long maxUtf8Bytes = 3L * (message.key().length() + message.payload().length());
    if (workers.isEmpty() || maxUtf8Bytes > workers.get().maxBytes()) {
      return send(sink, message, isLast, backoff);
    }
    int worker = Workers.of(message.key(), settings.workers());
    return workers
        .get()
        .ask(
            worker, it -> new Send(message, isLast, backoff, it), settings.timeout().plusSeconds(1))
        .thenCompose(
            reply ->
                reply.isPresent()
                    ? CompletableFuture.completedStage((Outcome) reply.get())
                    : send(sink, message, isLast, backoff))
        .exceptionally(timeout -> new Failed("its worker's node did not reply", backoff, false));
  }

  CompletionStage<Outcome> serve(Workers.Task task) {
    var it = (Send) task;
    return send(sink, it.message(), it.isLast(), it.backoff());
  }

  private CompletionStage<Outcome> send(
      Sink target, Message message, boolean isLast, Duration backoff) {
    return limiter
        .call(
            Deadline.in(node.monotonic(), settings.timeout()),
            deadline -> target.send(message, deadline))
        .<Outcome>thenApply(
            receipt ->
                switch (Objects.requireNonNull(receipt, "no receipt")) {
                  case Taken taken -> new Acknowledged();
                  case Refused(String reason) -> throw new RejectedException(reason);
                })
        .exceptionally(
            e ->
                failed(
                    message.id(), Callbacks.cause(e), FailureReporter.reason(e), isLast, backoff));
  }

  private Outcome failed(
      RequestKey id, Throwable cause, String reason, boolean isLast, Duration backoff) {
    failures.attemptFailed(id, cause);
    if (cause instanceof JsonValues.UnreadableException) {
      return new Failed(reason, settings.retries().maxDelay(), false);
    }
    if (RetryPolicy.isFinal(cause)) {
      return new Undeliverable(Texts.cut(String.valueOf(cause.getMessage()), 1_000));
    }
    return isLast
        ? new Undeliverable(reason)
        : new Failed(reason, Callbacks.call(() -> delay(cause, backoff), e -> backoff), true);
  }

  private static Duration delay(Throwable cause, Duration backoff) {
    return Optional.ofNullable(cause instanceof RetryAfter hint ? hint.retryAfter() : null)
        .map(asked -> asked.compareTo(MAX_RETRY_AFTER) > 0 ? MAX_RETRY_AFTER : asked)
        .filter(asked -> asked.compareTo(backoff) > 0)
        .orElse(backoff);
  }
}

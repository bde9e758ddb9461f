package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.runner.UnsavedCalls;
import dev.troupe.transactions.outbox.Backlog.Item;
import dev.troupe.transactions.placement.Workers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Makes single delivery attempts. Used by one actor, whose restarts it outlives, as its calls do.
 */
final class Sender {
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

  /**
   * An attempt for a worker to make; the reply is its {@link Outcome}. Earlier releases omit its
   * number.
   */
  record Send(
      Message message, int attempt, boolean isLast, Duration backoff, ActorRef<Object> replyTo)
      implements Workers.Task {}

  final Runner runner;

  /** By {@link Message#uniqueId}. */
  final UnsavedCalls<String> unsaved = new UnsavedCalls<>();

  private final OutboxContext outbox;
  private final Sink sink;
  private final Optional<SendWorkers> workers;
  private final RandomGenerator jitter;

  /**
   * @param turn {@link OutboxSettings#TURN}, or zero for a sink that is thread-safe
   */
  Sender(OutboxContext outbox, Sink sink, Duration turn, Optional<SendWorkers> workers) {
    String kind = workers.isEmpty() ? "outbox" : "outbox-workers";
    this.runner = new Runner(outbox.system(), kind, outbox.name(), outbox.settings().limit(), turn);
    this.outbox = outbox;
    this.sink = sink;
    this.workers = workers;
    this.jitter = outbox.node().random("outbox-" + outbox.name());
  }

  /**
   * Sends a message, or adopts its call.
   *
   * @return never fails
   */
  CompletionStage<Outcome> attempt(
      Item item, OutboxState state, Runnable onSuccessAfterAbandonment) {
    SendAttempt attempt = nextAttempt(item, onSuccessAfterAbandonment);
    Sink target =
        sink instanceof UpgradeAwareSink aware && state.predatesUpgrade(item.message)
            ? aware.former()
            : sink;
    String id = attempt.message().uniqueId();
    return unsaved
        .find(id)
        .orElseGet(() -> unsaved.add(id, start(attempt, target), onSuccessAfterAbandonment))
        .handle((done, failure) -> attempt.outcome(failure));
  }

  private Call<Done> start(SendAttempt attempt, Sink target) {
    return workers.isEmpty()
        ? attempt.start(runner, target)
        : attempt.delegate(runner, () -> workers.get().send(attempt, target));
  }

  /** Counts a failure of the payload function as an attempt. */
  Outcome mappingFailed(Item item, Throwable cause) {
    String reason =
        "the payload function failed for event %d of %s: %s"
            .formatted(item.message.sequence(), item.message.key(), FailureReporter.reason(cause));
    item.problem = Optional.of(reason);
    return nextAttempt(item, () -> {}).mappingFailed(cause, reason);
  }

  private SendAttempt nextAttempt(Item item, Runnable onSuccessAfterAbandonment) {
    RetryPolicy retries = outbox.settings().retries();
    int number = ++item.attempts;
    return new SendAttempt(
        outbox,
        item.message.published(),
        number,
        number >= retries.maxAttempts(),
        retries.delay(number, jitter),
        onSuccessAfterAbandonment);
  }
}

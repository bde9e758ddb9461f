package dev.troupe.transactions.outbox;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.Runner;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.retry.RetryAfter;
import dev.troupe.text.Texts;
import dev.troupe.transactions.outbox.Sender.Acknowledged;
import dev.troupe.transactions.outbox.Sender.Failed;
import dev.troupe.transactions.outbox.Sender.Outcome;
import dev.troupe.transactions.outbox.Sender.Undeliverable;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;

/**
 * One attempt to deliver a message, which decides whether and when to retry.
 *
 * @param backoff the delay if it fails
 */
record SendAttempt(
    OutboxContext outbox,
    Message message,
    int number,
    boolean isLast,
    Duration backoff,
    Runnable onSuccessAfterAbandonment) {
  /** A receiver cannot block a key for longer than this with one {@code Retry-After}. */
  private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  /** A failing payload function rarely recovers by itself, so it gets few attempts. */
  private static final int MAX_MAPPING_ATTEMPTS = 10;

  /** The outcome of a worker's attempt, as the failure of the call that has waited for it. */
  private static final class WorkerFailure extends RuntimeException {
    private final transient Outcome outcome;

    WorkerFailure(Outcome outcome) {
      super(null, null, false, false);
      this.outcome = outcome;
    }
  }

  /** Calls the sink. The call succeeds if the message is acknowledged. */
  Call<Done> start(Runner runner, Sink sink) {
    var attempt = new Attempt(message.key(), "send", number, outbox.settings().callTimeout());
    return runner.callAsync(
        attempt,
        () ->
            Callbacks.stage(() -> sink.send(message, deadline(sink)))
                .thenApply(
                    receipt ->
                        switch (Objects.requireNonNull(receipt, "no receipt")) {
                          case Receipt.Taken() -> Done.done();
                          case Receipt.Refused(String reason) ->
                              throw new RejectedException(reason);
                        }));
  }

  /** Holds a permit while a worker makes the attempt. The worker applies the timeout. */
  Call<Done> delegate(Runner runner, Supplier<CompletionStage<Outcome>> worker) {
    return runner.callAsync(
        new Attempt(message.key(), "send", number, Actors.MAX_DELAY),
        () ->
            worker
                .get()
                .thenApply(
                    outcome -> {
                      if (outcome instanceof Acknowledged) {
                        return Done.done();
                      }
                      throw new WorkerFailure(outcome);
                    }));
  }

  /** A webhook cancels its request at the deadline, which would hide a slow success. */
  private Deadline deadline(Sink sink) {
    Sink actual = sink instanceof UpgradeAwareSink aware ? aware.current() : sink;
    var settings = outbox.settings();
    return Deadline.in(
        outbox.node().monotonic(),
        actual instanceof Webhook ? settings.callTimeout() : settings.timeout());
  }

  /** Returns the outcome of a call that has ended with this failure, or with null. */
  Outcome outcome(Throwable failure) {
    if (failure == null) {
      return new Acknowledged();
    }
    Throwable cause = Callbacks.cause(failure);
    if (cause instanceof WorkerFailure it) {
      return it.outcome;
    }
    if (cause instanceof CancellationException
        && CoordinatedShutdown.get(outbox.system()).getShutdownReason().isPresent()) {
      return new Failed("its node shut down", backoff, false);
    }
    return failed(cause, FailureReporter.reason(cause), isLast);
  }

  Outcome mappingFailed(Throwable cause, String reason) {
    return failed(cause, reason, isLast || number >= MAX_MAPPING_ATTEMPTS);
  }

  private Outcome failed(Throwable cause, String reason, boolean isExhausted) {
    outbox.failures().attemptFailed(message.id(), cause);
    return switch (FailureKind.of(cause)) {
      case UNREADABLE -> new Failed(reason, outbox.settings().retries().maxDelay(), false);
      case REFUSAL -> new Undeliverable(Texts.cut(String.valueOf(cause.getMessage()), 1_000));
      case REJECTED_BY_TROUPE, BUG, OTHER ->
          isExhausted
              ? new Undeliverable(reason)
              : new Failed(reason, Callbacks.call(() -> delay(cause), e -> backoff), true);
    };
  }

  private Duration delay(Throwable cause) {
    return Optional.ofNullable(cause instanceof RetryAfter hint ? hint.retryAfter() : null)
        .map(asked -> asked.compareTo(MAX_RETRY_AFTER) > 0 ? MAX_RETRY_AFTER : asked)
        .filter(asked -> asked.compareTo(backoff) > 0)
        .orElse(backoff);
  }
}

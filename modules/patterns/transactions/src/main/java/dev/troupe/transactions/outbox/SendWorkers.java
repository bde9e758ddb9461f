package dev.troupe.transactions.outbox;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.runner.ShutdownDrain;
import dev.troupe.core.runner.UnsavedCalls;
import dev.troupe.transactions.outbox.OutboxProtocol.SentLate;
import dev.troupe.transactions.outbox.Sender.Failed;
import dev.troupe.transactions.outbox.Sender.Outcome;
import dev.troupe.transactions.outbox.Sender.Send;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.placement.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Passes the sends of an outbox to their workers, and runs the workers of this node. Thread-safe.
 *
 * <p>A send may take far longer than it takes to detect a lost node. So a worker replies in time
 * that its call is still open, and the repeated request adopts that call.
 */
final class SendWorkers {
  /** To a node of an earlier release, this is a retry that costs no attempt. */
  private static final Outcome STILL_OPEN =
      new Failed("its call is still open", Duration.ZERO, false);

  private final Placement placement;
  private final OutboxContext outbox;
  private final Sink sink;
  private final List<Runner> runners;
  private final UnsavedCalls<String> unreported = new UnsavedCalls<>();
  private final Optional<Workers> nodes;

  SendWorkers(Placement placement, OutboxContext outbox, Sink sink, Duration turn) {
    String name = "sends-" + outbox.name();
    this.placement = placement;
    this.outbox = outbox;
    this.sink = sink;
    this.runners =
        Stream.generate(
                () -> new Runner(outbox.system(), "outbox", outbox.name(), CallLimit.NONE, turn))
            .limit(outbox.settings().workers())
            .toList();
    this.nodes =
        placement.isShared()
            ? Optional.of(
                new Workers(
                    placement,
                    name,
                    true,
                    task -> serve((Send) task),
                    task -> unreported.find(((Send) task).message().uniqueId()).isPresent()))
            : Optional.empty();
    ShutdownDrain.whenPlanned(outbox.system(), "troupe-" + name, unreported::drain);
  }

  /** Sends through the message's worker, or from this node if there is none that can take it. */
  CompletionStage<Outcome> send(SendAttempt attempt, Sink target) {
    Message message = attempt.message();
    long maxUtf8Bytes = 3L * (message.key().length() + message.payload().length());
    if (nodes.isEmpty() || !target.equals(sink) || maxUtf8Bytes > nodes.get().maxBytes()) {
      return sendHere(attempt, target, new CompletableFuture<>());
    }
    return nodes
        .get()
        .ask(
            Workers.of(message.key(), runners.size()),
            it -> new Send(message, attempt.number(), attempt.isLast(), attempt.backoff(), it),
            outbox.settings().timeout().plusSeconds(1),
            STILL_OPEN::equals)
        .thenCompose(
            reply ->
                reply.isPresent()
                    ? CompletableFuture.completedStage((Outcome) reply.get())
                    : sendHere(attempt, sink, new CompletableFuture<>()))
        .exceptionally(
            timeout -> new Failed("its worker's node did not reply", attempt.backoff(), false));
  }

  private CompletionStage<Outcome> serve(Send it) {
    var reply = new CompletableFuture<Outcome>();
    // No divisor of the timeout, at which calls fail: a failure between two requests is not
    // counted.
    Duration wait = outbox.settings().timeout().multipliedBy(7).dividedBy(10);
    var timer = Actors.schedule(outbox.system(), wait, () -> reply.complete(STILL_OPEN));
    var attempt =
        new SendAttempt(
            outbox,
            it.message(),
            Math.max(1, it.attempt()),
            it.isLast(),
            it.backoff(),
            () -> sentLate(it.message()));
    return sendHere(attempt, sink, reply).whenComplete((outcome, never) -> timer.cancel());
  }

  private void sentLate(Message message) {
    placement.find("outbox-" + outbox.name()).ifPresent(it -> it.tell(new SentLate(message)));
  }

  /** Completes the reply with the outcome of the message's call, unless it is complete by then. */
  private CompletionStage<Outcome> sendHere(
      SendAttempt attempt, Sink target, CompletableFuture<Outcome> reply) {
    String id = attempt.message().uniqueId();
    Runner runner = runners.get(Workers.of(attempt.message().key(), runners.size()));
    unreported
        .find(id)
        .orElseGet(
            () ->
                unreported.add(
                    id, attempt.start(runner, target), attempt.onSuccessAfterAbandonment()))
        .whenComplete(
            (done, failure) -> {
              if (!reply.isDone() && reply.complete(attempt.outcome(failure)) && failure == null) {
                unreported.saved(id);
              }
            });
    return reply;
  }
}

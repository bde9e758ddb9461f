package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import dev.troupe.transactions.outbox.OutboxState.DeadLetterQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of the outbox actor. Those that implement {@link Wire} can cross nodes. */
final class OutboxProtocol {

  private OutboxProtocol() {}

  sealed interface Command {}

  // From the application

  record GetMetrics(ActorRef<Metrics> replyTo) implements Command, Wire {}

  /** The components of the public status. */
  record Metrics(
      long sent, int waiting, int inFlight, Duration lag, int deadLetters, Optional<String> problem)
      implements Wire {
    Outbox.Status status() {
      return new Outbox.Status(sent, waiting, inFlight, lag, deadLetters, problem);
    }
  }

  /** Requests the dead letters from a key on. */
  record ListDeadLetters(String from, ActorRef<DeadLetters> replyTo) implements Command, Wire {}

  /** One {@link Blocked} per key that a dead letter blocks. */
  record DeadLetters(List<Blocked> keys, Optional<String> next) implements Wire {

    private static final int REMOTE_PAGE = 25;

    /** A reply to another node must fit into a frame, so it has few keys and short payloads. */
    static DeadLetters of(
        OutboxState state, ToIntFunction<String> unstored, String from, boolean isRemote) {
      var queues = state.blockedQueues(from, isRemote ? REMOTE_PAGE + 1 : Integer.MAX_VALUE);
      var keys = queues.stream().map(it -> blocked(state, it, unstored, isRemote)).toList();
      return isRemote && keys.size() > REMOTE_PAGE
          ? new DeadLetters(
              keys.subList(0, REMOTE_PAGE),
              Optional.of(queues.getLast().messages().getFirst().key()))
          : new DeadLetters(keys, Optional.empty());
    }

    private static Blocked blocked(
        OutboxState state,
        DeadLetterQueue queue,
        ToIntFunction<String> unstored,
        boolean isRemote) {
      var failure = queue.failure().orElseThrow();
      var first = queue.messages().getFirst();
      var message = isRemote ? first.withPayload(Texts.cut(first.payload(), 1_000)) : first;
      int behind = queue.messages().size() - 1 + unstored.applyAsInt(first.key());
      return new Blocked(
          message.published(),
          failure.reason(),
          failure.attempts(),
          failure.at(),
          behind,
          state.longKeysSince());
    }
  }

  /** The components of a public dead letter, and {@link OutboxState#longKeysSince}. */
  record Blocked(
      Message message,
      String reason,
      int attempts,
      Instant at,
      int behind,
      Optional<Instant> longKeysSince) {
    Blocked {
      longKeysSince = Objects.requireNonNullElse(longKeysSince, Optional.empty());
    }

    Outbox.DeadLetter deadLetter() {
      return new Outbox.DeadLetter(message, reason, attempts, at, behind);
    }
  }

  record Redrive(String key, ActorRef<Boolean> replyTo) implements Command, Wire {}

  record RedriveAll(ActorRef<Integer> replyTo) implements Command, Wire {}

  record Drop(String key, String reason, ActorRef<Boolean> replyTo) implements Command, Wire {}

  record ResetOffset(ActorRef<Done> replyTo) implements Command, Wire {}

  /** From a test that skips time, on the outbox's own node. */
  record Survey(CompletableFuture<Outlook> reply) implements Command {}

  // From the node of a send

  /** An abandoned call has delivered the message with this {@link Message#uniqueId}. */
  record SentLate(RequestKey id, String uniqueId) implements Command, Wire {
    SentLate(Message message) {
      this(message.id(), message.uniqueId());
    }
  }

  // From the actor itself

  record Read(JournalReader.Signal signal) implements Command {}

  /** A new outbox is to skip the events up to this offset. */
  record StartFound(String offset) implements Command {}

  record ReadOverflow(JournalReader.Signal signal) implements Command {}

  record Attempted(Backlog.Item item, Sender.Outcome outcome) implements Command {}

  record RetryDue(Backlog.Item item) implements Command {}

  enum Tick implements Command {
    UPGRADE,
    RESTART_READER,
    SAVE_PROGRESS,
    SAVE_DEAD_LETTERS,
    RESUME_OVERFLOW,
    MAPPED,
    PERMIT,
    RESUME_RETRIES,
    /** The node shuts down. */
    DRAIN,
    /**
     * Lets the journal discard deleted events while the outbox is idle. Otherwise the outbox of a
     * rare tag would seem to lag, and be cut off.
     */
    RELEASE
  }
}

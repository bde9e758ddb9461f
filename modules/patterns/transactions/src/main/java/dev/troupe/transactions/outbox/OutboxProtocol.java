package dev.troupe.transactions.outbox;

import dev.troupe.transactions.outbox.OutboxState.DeadLetterQueue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of the outbox actor. They never leave their node. */
final class OutboxProtocol {

  private OutboxProtocol() {}

  sealed interface Command {}

  // From the application

  record GetMetrics(ActorRef<Metrics> replyTo) implements Command {}

  /** The components of the public status. */
  record Metrics(
      long sent,
      int waiting,
      int inFlight,
      Duration lag,
      int deadLetters,
      Optional<String> problem) {}

  /** Answered with the queues that a dead letter blocks. */
  record ListDeadLetters(ActorRef<List<DeadLetterQueue>> replyTo) implements Command {}

  record Redrive(String key, ActorRef<Boolean> replyTo) implements Command {}

  record RedriveAll(ActorRef<Integer> replyTo) implements Command {}

  record Drop(String key, String reason, ActorRef<Boolean> replyTo) implements Command {}

  record ResetOffset(ActorRef<Done> replyTo) implements Command {}

  // From the actor itself

  record Read(JournalReader.Signal signal) implements Command {}

  record Attempted(Backlog.Item item, Sender.Outcome outcome) implements Command {}

  record RetryDue(Backlog.Item item) implements Command {}

  enum Tick implements Command {
    UPGRADE,
    RESTART_READER,
    SAVE_PROGRESS,
    /**
     * Lets the journal discard deleted events while the outbox is idle. Otherwise the outbox of a
     * rare tag would seem to lag, and be cut off.
     */
    RELEASE
  }
}

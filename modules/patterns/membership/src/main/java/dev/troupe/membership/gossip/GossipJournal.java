package dev.troupe.membership.gossip;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.pekko.PluginAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * Replays and persists a member's events, so that the member never waits for the disk. Of the
 * changes during a write or an outage, only the latest is written.
 *
 * <p>An {@code EventSourcedBehavior} would stash them all, and would share its recovery permit with
 * entities that may be waiting for the cluster. So this actor uses the journal's protocol.
 */
final class GossipJournal {
  static final String PLUGIN = "troupe.gossip-journal";

  private static final String NO_SNAPSHOTS = "pekko.persistence.no-snapshot-store";
  private static final int DELETE_EVERY = 32;
  private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

  sealed interface Command permits Remembered, Retry, JournalReply {}

  private record Retry() implements Command {}

  /** The journal is a classic actor, so its replies have no common type. */
  private record JournalReply(Object reply) implements Command {}

  private final NodeContext node;
  private final ActorRef<Gossip.Command> member;
  private final TimerScheduler<Command> timers;
  private final PluginAccess journal;
  private Remembered stored = Remembered.NOTHING;
  private Optional<Remembered> latest = Optional.empty();
  private long sequenceNr;
  private boolean isIdle;
  private boolean isFailing;

  /** Sends the member a {@link Gossip.Recovered}, whose {@code replyTo} takes its changes. */
  static Behavior<Command> create(NodeContext node, ActorRef<Gossip.Command> member) {
    return Actors.resuming(
        Actors.withTimers(
            (context, timers) ->
                Behaviors.receive(new GossipJournal(node, member, context, timers)::receive)));
  }

  private GossipJournal(
      NodeContext node,
      ActorRef<Gossip.Command> member,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    this.node = node;
    this.member = member;
    this.timers = timers;
    // The name in the id makes a copy of another node's disk count as empty.
    this.journal =
        PluginAccess.of(context, "gossip|" + node.id(), PLUGIN, NO_SNAPSHOTS)
            .replyingTo(context.messageAdapter(Object.class, JournalReply::new));
    journal.replay(1, Long.MAX_VALUE);
  }

  private Behavior<Command> receive(ActorContext<Command> context, Command command) {
    switch (command) {
      case Remembered changed -> latest = Optional.of(changed);
      case Retry() -> journal.replay(1, Long.MAX_VALUE); // The write may have succeeded late.
      case JournalReply it -> onReply(context, it);
    }
    latest.filter(it -> isIdle && !it.equals(stored)).ifPresent(this::write);
    return Behaviors.same();
  }

  private void onReply(ActorContext<Command> context, JournalReply message) {
    switch (PluginAccess.translate(message.reply())) {
      case PluginAccess.Replayed(var event) -> stored = (Remembered) event.payload();
      case PluginAccess.ReplayCompleted(var highest) -> {
        sequenceNr = highest;
        isIdle = true;
        if (latest.isEmpty()) {
          member.tell(new Gossip.Recovered(stored, context.getSelf().narrow()));
        }
      }
      case PluginAccess.Written(var event) -> written(event);
      case PluginAccess.Rejected rejected -> retryLater(rejected.cause());
      case PluginAccess.Failed failed -> retryLater(failed.cause());
      default -> {} // The result of a deletion. The next one makes up for a failure.
    }
  }

  private void write(Remembered event) {
    isIdle = false;
    journal.writeAtomically(
        List.of(
            PersistentRepr.apply(event, sequenceNr + 1, journal.id(), "", false, null, "gossip")));
  }

  private void written(PersistentRepr event) {
    stored = (Remembered) event.payload();
    sequenceNr = event.sequenceNr();
    isIdle = true;
    isFailing = false;
    node.trace().emit("gossip-stored", "position", stored.lastPosition());
    if (sequenceNr % DELETE_EVERY == 0) {
      journal.deleteEvents(sequenceNr - 1);
    }
  }

  private void retryLater(Throwable cause) {
    if (!isFailing) {
      node.trace().emit("gossip-not-stored", "reason", String.valueOf(cause.getMessage()));
    }
    isFailing = true;
    timers.startSingleTimer(new Retry(), RETRY_AFTER);
  }
}

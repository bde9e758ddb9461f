package dev.troupe.consensus.example;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.Bytes;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A client of a group that keeps the last word; it runs on each member's node. */
final class Words {

  private Words() {}

  static Behavior<Reply> create(NodeContext node, Consumer<String> say) {
    return Behaviors.setup(
        context -> {
          var group = group(node, context);
          write(group, context.getSelf());
          return Behaviors.receiveMessage(
              reply -> {
                say.accept(describe(reply));
                if (reply instanceof Applied) {
                  read(group, context.getSelf());
                  marks(context.getSystem(), group).thenAccept(say);
                }
                return Behaviors.same();
              });
        });
  }

  /** Starts this node's member of the group, and returns a forwarder to the leader. */
  static ActorRef<Request> group(NodeContext node, ActorContext<?> context) {
    var config = context.getSystem().settings().config();
    var settings = ReplicatedLogSettings.from(config, "words");
    ActorRef<ReplicatedLog.Command> member =
        context.spawn(Replicator.create(node, "words", LastWord::new, settings), "member");
    context.watch(member); // If its disk fails, the member stops, and this node must stop too.
    return context.spawn(
        Forwarder.create(node, "words", member, Duration.ofSeconds(5)), "forwarder");
  }

  static void write(ActorRef<Request> group, ActorRef<Reply> replyTo) {
    group.tell(new Propose(Propose.NO_SESSION, 1, Bytes.of("hello"), replyTo));
  }

  static String describe(Reply reply) {
    return switch (reply) {
      case Applied done -> "on the disks of a majority, as entry " + done.index();
      case Unknown unknown -> "it may have been done, or may yet be";
      case Value value -> "the word is " + value.result().text();
      default -> "nothing was done: " + reply;
    };
  }

  static CompletionStage<String> marks(ActorSystem<?> system, ActorRef<Request> group) {
    CompletionStage<Reply> reply =
        Asks.get(system).ask(group, to -> new GetStatus(1, to), Duration.ofSeconds(10));
    return reply.thenApply(
        it ->
            it instanceof Status status
                ? "committed up to %d, of %d entries".formatted(status.commit(), status.last())
                : "no status: " + it);
  }

  static void read(ActorRef<Request> group, ActorRef<Reply> replyTo) {
    var query = Bytes.NONE; // in the encoding of your state machine
    // Sees every acknowledged write. The leader confirms its leadership with a majority.
    group.tell(new Read(2, ReadPolicy.LINEARIZABLE, query, replyTo));
    // The same guarantee if clock drift is bounded. The leader replies without a round trip.
    group.tell(new Read(3, ReadPolicy.LEASE, query, replyTo));
    // Bounded staleness. Any member that is recent enough replies.
    var recent = ReadPolicy.bounded(Duration.ofMillis(500));
    group.tell(new Read(4, recent, query, replyTo));
    // Unbounded staleness. The local member replies.
    group.tell(new Read(5, ReadPolicy.LOCAL, query, replyTo));
  }
}

package dev.troupe.clusterjournal.watch;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/** Takes the watches for one replica. Writes fire them directly, without passing this actor. */
@API(status = API.Status.INTERNAL)
public final class WatchServer {

  /** A watch is kept at least this long, and a reader relies on it for no longer. */
  static final Duration TTL = Duration.ofSeconds(10);

  public sealed interface Message {}

  /**
   * Asks for one {@link Wake} as soon as the query has a result on this replica.
   *
   * @param query an encoded {@code ReadOrder} or {@code ReadEvents}
   */
  public record Watch(long id, Bytes query, ActorRef<Wake> replyTo) implements Message, Wire {}

  public record Wake(long id) implements Wire {}

  private record Checked(ReplicatedLog.Reply reply) implements Message {}

  private record Expire() implements Message {}

  private final WatchTable table = new WatchTable();
  private final NodeContext node;
  private final ActorRef<ReplicatedLog.Command> member;
  private final ActorRef<ReplicatedLog.Reply> replies;

  static ProtocolKey<Message> key(int group) {
    return new ProtocolKey<>("watches-of-" + ClusterJournalSettings.group(group), Message.class);
  }

  /**
   * @param member the Raft member that runs the machine
   */
  public static Behavior<Message> create(
      NodeContext node, int group, JournalMachine machine, ActorRef<ReplicatedLog.Command> member) {
    return Actors.withTimers(
        (context, timers) -> {
          var server = new WatchServer(context, timers, node, member);
          machine.onWrite(server.table);
          node.discovery().announce(key(group), context.getSelf());
          return Behaviors.receiveMessage(server::receive);
        });
  }

  private WatchServer(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      NodeContext node,
      ActorRef<ReplicatedLog.Command> member) {
    this.node = node;
    this.member = member;
    this.replies = context.messageAdapter(ReplicatedLog.Reply.class, Checked::new);
    timers.startTimerWithFixedDelay(new Expire(), TTL);
  }

  private Behavior<Message> receive(Message message) {
    long now = node.monotonic().nanos();
    switch (message) {
      case Watch(long id, Bytes query, var replyTo) -> {
        var decoded = (Query) Journal.CODEC.message(query.array());
        long number = table.add(decoded, now, () -> replyTo.tell(new Wake(id)));
        // Finds the writes that were applied between the reader's query and this watch.
        member.tell(new ReplicatedLog.Read(number, ReadPolicy.LOCAL, query, replies));
      }
      case Checked(var reply) -> {
        if (reply instanceof ReplicatedLog.Value it && hasResult(it.result())) {
          table.fire(it.id());
        }
      }
      case Expire expire -> table.expire(now - TTL.toNanos());
    }
    return Behaviors.same();
  }

  private static boolean hasResult(Bytes reply) {
    return switch (Journal.CODEC.message(reply.array())) {
      case OrderedPage page -> !page.found().isEmpty();
      case Page page -> !page.events().isEmpty();
      default -> false; // the slices are moving, and the reader's next poll follows them
    };
  }
}

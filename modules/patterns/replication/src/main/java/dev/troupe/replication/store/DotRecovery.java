package dev.troupe.replication.store;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.replication.store.Replica.Command;
import dev.troupe.replication.store.Replica.FetchGiven;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.PollGiven;
import dev.troupe.replication.store.Replica.Recalled;
import dev.troupe.replication.store.Replica.Reply;
import dev.troupe.time.version.Dot;
import java.time.Duration;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Recovers a dot that was lost in a crash. A replica announces a dot before it is persisted, so
 * other replicas may have a write that this one has lost. The next dot would hide that write, so
 * the others are asked for it first.
 *
 * <p>It asks until all have replied, without waiting for a write. Otherwise a rarely written
 * partition would still be asking when a deploy stops the next node, and would take a new name.
 */
final class DotRecovery {

  private static final long AGAIN = Duration.ofMillis(100).toNanos();
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** A request to one incarnation of a replica, which is not repeated before this time. */
  private record Request(ActorRef<Command> to, long until) {}

  private final ActorContext<Command> context;
  private final NodeContext node;
  private final ReplicaContext local;
  private final long timeout;
  private final Peers<Command> replicaActors;
  private final ActorRef<Reply> answers;
  private final SortedSet<NodeId> silent = new TreeSet<>();
  private final SortedMap<NodeId, Request> polled = new TreeMap<>();
  private long askAgain;
  private long until;
  private boolean isWanted;

  DotRecovery(ReplicaContext local, ActorContext<Command> context) {
    this.context = context;
    this.local = local;
    this.node = local.node();
    this.timeout = local.settings().timeout().toNanos();
    this.replicaActors = node.discovery().peers(Replica.KEY);
    this.answers =
        context.messageAdapter(Reply.class, page -> new Recalled(local.partition(), (Page) page));
  }

  void begin(Dot forgotten) {
    until = node.monotonic().nanos() + timeout;
    silent.addAll(local.replicas().all());
    silent.remove(node.id());
    askAgain = node.monotonic().nanos() + AGAIN;
    poll(forgotten);
  }

  /** Asks each silent replica as soon as it is discovered, and again after each timeout. */
  void poll(Dot forgotten) {
    long now = node.monotonic().nanos();
    for (NodeId replica : silent) {
      var actor = replicaActors.find(replica);
      Request last = polled.get(replica);
      if (actor.isPresent()
          && (last == null || !last.to().equals(actor.get()) || now >= last.until())) {
        polled.put(replica, new Request(actor.get(), now + timeout));
        ask(replica, forgotten);
      }
    }
    if (!isOver()) {
      context.scheduleOnce(POLL_INTERVAL, context.getSelf(), new PollGiven(local.partition()));
    }
  }

  private void ask(Dot forgotten) {
    askAgain = node.monotonic().nanos() + AGAIN;
    silent.forEach(replica -> ask(replica, forgotten));
  }

  private void ask(NodeId replica, Dot forgotten) {
    replicaActors.tell(replica, new FetchGiven(0, local.partition(), forgotten, answers));
  }

  void heard(NodeId by) {
    silent.remove(by);
  }

  boolean isOver() {
    return silent.isEmpty();
  }

  /**
   * Returns whether a write should wait for the other replicas, and repeats the request to them.
   * From the first write on they get at least a fifth of the timeout, as they may have just
   * returned.
   */
  boolean isWorthWaiting(Dot forgotten) {
    long now = node.monotonic().nanos();
    if (!isWanted) {
      isWanted = true;
      until = Math.max(until, now + timeout / 5);
    }
    if (isOver() || now >= until) {
      return false;
    }
    if (now >= askAgain) {
      ask(forgotten);
    }
    return true;
  }
}

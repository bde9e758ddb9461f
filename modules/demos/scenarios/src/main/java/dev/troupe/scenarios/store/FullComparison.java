package dev.troupe.scenarios.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.replication.antientropy.AntiEntropy;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.Settle;
import dev.troupe.replication.store.Replica.Settled;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Anti-entropy without a Merkle tree: a replica fetches all data of the next one, merges it, and
 * sends back what that one lacks.
 */
final class FullComparison {

  private static final Object NOW = "now";

  private final NodeContext node;
  private final Peers<Replica.Command> replicas;
  private final ActorRef<Object> self;
  private final List<Integer> partitions;
  private final Directory ring;
  private int next;
  private int partition;
  private NodeId other;
  private long moved;
  private long brought;

  private FullComparison(NodeContext node, Directory ring, ActorRef<Object> self) {
    this.node = node;
    this.replicas = node.discovery().peers(Replica.KEY);
    this.self = self;
    this.ring = ring;
    this.partitions = ring.partitionsOf(node.id());
  }

  static Behavior<AntiEntropy.Command> create(
      NodeContext node, Directory ring, AntiEntropySettings settings, Duration unused) {
    return Actors.<Object>withTimers(
            (context, timers) -> {
              var twin = new FullComparison(node, ring, context.getSelf());
              var pause = settings.every().dividedBy(twin.partitions.size());
              timers.startTimerWithFixedDelay(NOW, pause);
              return Behaviors.receiveMessage(twin::receive);
            })
        .narrow();
  }

  private Behavior<Object> receive(Object message) {
    switch (message) {
      case Page page -> {
        moved += page.keys().size();
        replicas.tell(node.id(), new Settle(0, partition, List.of(""), page.keys(), self.narrow()));
      }
      case Settled settled when settled.by().equals(node.id()) -> {
        moved += settled.beyond().size();
        brought = settled.learnt();
        replicas.tell(other, new Settle(0, partition, List.of(), settled.beyond(), self.narrow()));
      }
      case Settled settled ->
          node.trace()
              .emit(
                  "homes-settled",
                  "partition",
                  partition,
                  "with",
                  other,
                  "brought",
                  brought,
                  "sent",
                  settled.learnt(),
                  "moved",
                  moved);
      default -> {
        partition = partitions.get(next++ % partitions.size());
        var order = ring.homes(partition).now();
        other = order.get((order.indexOf(node.id()) + 1) % order.size());
        moved = 0;
        replicas.tell(other, new FetchPage(0, partition, "", self.narrow(), 0));
      }
    }
    return Behaviors.same();
  }
}

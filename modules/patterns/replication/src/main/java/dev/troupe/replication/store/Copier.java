package dev.troupe.replication.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.replication.store.Replica.Begin;
import dev.troupe.replication.store.Replica.Command;
import dev.troupe.replication.store.Replica.Copied;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.Outdated;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.TakePage;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Fills an empty replica from the partition's other replicas. It requests one page at a time from
 * each, and the next when the last is persisted. It retries an unavailable node indefinitely.
 * Concurrent writes reach the replica in the usual way.
 */
final class Copier {

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

  private enum Retry {
    AGAIN
  }

  /** A page request. It stays pending until the page is persisted. */
  private record Asked(long request, long until) {}

  private final ReplicaContext local;
  private final SortedMap<NodeId, String> copied;
  private final SortedMap<NodeId, Asked> asked = new TreeMap<>();
  private final Peers<Command> replicaActors;
  private final ActorRef<Command> here;
  private final ActorRef<Object> self;
  private long requests;

  /**
   * @param copied the last key copied from each source
   * @param here the replica to fill
   */
  static Behavior<Object> create(
      ReplicaContext local, SortedMap<NodeId, String> copied, ActorRef<Command> here) {
    return Actors.withTimers(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(Retry.AGAIN, RETRY_INTERVAL);
          var copier = new Copier(local, copied, here, context);
          copier.ask();
          return Behaviors.receiveMessage(copier::receive);
        });
  }

  private Copier(
      ReplicaContext local,
      SortedMap<NodeId, String> copied,
      ActorRef<Command> here,
      ActorContext<Object> context) {
    this.local = local;
    this.copied = copied;
    this.replicaActors = local.node().discovery().peers(Replica.KEY);
    this.here = here;
    this.self = context.getSelf();
  }

  private Behavior<Object> receive(Object message) {
    switch (message) {
      case Page page when isAwaited(page) -> {
        asked.put(page.by(), new Asked(0, Long.MAX_VALUE));
        here.tell(new TakePage(local.partition(), page, self.narrow()));
      }
      case Copied(var from, var key, var all) -> {
        asked.remove(from);
        copied.put(from, key);
        if (all) {
          copied.remove(from);
        }
      }
      case Outdated behind -> {
        // One of the two nodes is about to learn the new epoch. The timer retries.
        asked.remove(behind.by());
        return Behaviors.same();
      }
      default -> {} // the timer, or a late page
    }
    var sources = sources();
    if (!sources.equals(copied.keySet())) {
      here.tell(new Begin(local.partition(), List.copyOf(sources), false));
      return Behaviors.stopped(); // The replica persists the change and starts another copier.
    }
    ask();
    return copied.isEmpty() ? Behaviors.stopped() : Behaviors.same();
  }

  /**
   * A source replies only once it has adopted this epoch. From then on it rejects coordinators that
   * do not know about this replica.
   */
  private FetchPage page(long request, NodeId replica) {
    long epoch = local.replicas().epoch();
    return new FetchPage(request, local.partition(), copied.get(replica), self.narrow(), epoch);
  }

  /**
   * Returns the nodes that remain to be copied from, by the current ring. If one of them has handed
   * the partition over, its data is now with its successor, so all current replicas are asked.
   */
  private SortedSet<NodeId> sources() {
    var replicas = local.replicas();
    var sources = new TreeSet<>(copied.keySet());
    if (sources.retainAll(replicas.all())) {
      sources.addAll(replicas.now());
      sources.remove(local.node().id());
    }
    sources.removeAll(local.directory().gone());
    return sources;
  }

  private boolean isAwaited(Page page) {
    var last = asked.get(page.by());
    return last != null && last.request() == page.request();
  }

  /** Requests a page from each reachable source that has no request in flight. */
  private void ask() {
    long now = local.node().monotonic().nanos();
    for (NodeId replica : List.copyOf(copied.keySet())) {
      var last = asked.get(replica);
      if ((last == null || last.until() <= now) && replicaActors.find(replica).isPresent()) {
        long request =
            last == null ? ++requests : last.request(); // The first reply may still come.
        asked.put(replica, new Asked(request, now + local.settings().timeout().toNanos()));
        replicaActors.tell(replica, page(request, replica));
      }
    }
  }
}

package dev.troupe.replication.partition;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Partitioning.GetRing;
import dev.troupe.replication.partition.Partitioning.Join;
import dev.troupe.replication.partition.Partitioning.Kept;
import dev.troupe.replication.partition.Partitioning.Leave;
import dev.troupe.replication.partition.Partitioning.Part;
import dev.troupe.replication.partition.Partitioning.Ring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Carries out a node's part in ring changes. It adopts what is agreed, takes over its share of the
 * partitions, completes a move once the copy is done, and rolls back moves to nodes that left.
 */
@API(status = API.Status.INTERNAL)
public final class PartitioningActor {

  /** This node has finished copying a partition. */
  public record Whole(int partition) {}

  /** The current entries of the agreement. */
  private record Texts(SortedMap<String, String> texts) {}

  /**
   * A pending request to change a node's status.
   *
   * @param until when it is abandoned, by the monotonic clock
   */
  private record StatusChange(NodeId node, Part part, ActorRef<Ring> replyTo, long until) {}

  private enum Done {
    ADOPTED,
    TICK
  }

  /** The maximum number of partitions that move to this node at once. */
  private static final int MAX_MOVING = 4;

  /** How often a lost write to the agreement is retried. */
  private static final Duration TICK = Duration.ofSeconds(1);

  /** How long a request to join or leave is retried. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(5);

  private final NodeContext node;
  private final NodeId self;
  private final SortedMap<Integer, List<NodeId>> initial;
  private final boolean joins;
  private final Agreement agreement;
  private final Directory directory;
  private final Partitioning.Home replicaHost;
  private final Plan plan;
  private final ActorContext<Object> context;
  private final SortedSet<Integer> whole = new TreeSet<>();
  private final List<StatusChange> statusChanges = new ArrayList<>();
  private Agreed agreed = Agreed.NONE;
  private boolean isAdopting;

  /**
   * Creates the actor, which registers under {@link Partitioning#KEY}. Send it {@link Whole} for
   * each partition that this node has copied.
   *
   * @param initial the placement with which the first of its nodes bootstraps the ring
   * @param joins whether this node joins by itself, without a {@link Join}
   * @param sharing must have an agreement
   */
  public static Behavior<Object> create(
      NodeContext node,
      SortedMap<Integer, List<NodeId>> initial,
      boolean joins,
      Sharing sharing,
      Partitioning.Home replicaHost) {
    return Actors.withTimers(
        (context, timers) -> {
          var here = context.getSelf();
          var keeper = new PartitioningActor(node, initial, joins, sharing, replicaHost, context);
          keeper.agreement.watch(texts -> here.tell(new Texts(texts)));
          timers.startTimerWithFixedDelay(Done.TICK, TICK);
          node.discovery().announce(Partitioning.KEY, here.narrow());
          return Behaviors.receiveMessage(keeper::receive);
        });
  }

  private PartitioningActor(
      NodeContext node,
      SortedMap<Integer, List<NodeId>> initial,
      boolean joins,
      Sharing sharing,
      Partitioning.Home replicaHost,
      ActorContext<Object> context) {
    this.node = node;
    this.self = node.id();
    this.initial = initial;
    this.joins = joins;
    this.agreement = sharing.agreement().orElseThrow();
    this.directory = sharing.directory();
    this.plan = sharing.plan();
    this.replicaHost = replicaHost;
    this.context = context;
  }

  private Behavior<Object> receive(Object message) {
    switch (message) {
      case Texts(var texts) -> read(texts);
      case Whole(int partition) -> whole.add(partition);
      case Done.ADOPTED -> isAdopting = false;
      case Done tick -> {}
      case GetRing(var replyTo) -> replyTo.tell(ring());
      case Join(var other, var replyTo) -> requestStatus(other, Part.IN, replyTo);
      case Leave(var other, var gone, var replyTo) ->
          requestStatus(other, gone ? Part.GONE : Part.LEAVING, replyTo);
      default -> throw new IllegalStateException("unexpected message: " + message);
    }
    if (!isAdopting && !adopt()) {
      act();
    }
    return Behaviors.same();
  }

  private void requestStatus(NodeId other, Part part, ActorRef<Ring> replyTo) {
    statusChanges.add(
        new StatusChange(
            other, part, replyTo, node.monotonic().nanos() + CHANGE_TIMEOUT.toNanos()));
  }

  /** Replies to the requests that are fulfilled, and retries the oldest remaining one. */
  private boolean pursueStatusChanges(SortedMap<NodeId, Part> parts) {
    long now = node.monotonic().nanos();
    statusChanges.removeIf(
        change -> {
          boolean isDone = parts.get(change.node()) == change.part();
          if (isDone) {
            change.replyTo().tell(ring());
          }
          return isDone || change.until() <= now;
        });
    if (statusChanges.isEmpty()) {
      return false;
    }
    var first = statusChanges.getFirst();
    write(Agreed.key(first.node()), Agreed.text(first.part()));
    return true;
  }

  /** Ignores a malformed state, and keeps the last good one. */
  private void read(SortedMap<String, String> texts) {
    try {
      agreed = Agreed.parse(texts, directory.table().size());
    } catch (IllegalArgumentException e) {
      context
          .getLog()
          .error(
              "The store's agreed ring is malformed: {}. This node keeps its last valid ring, and no partition moves until the entry is restored.",
              e.getMessage());
      return;
    }
    var gone = new TreeSet<>(agreed.parts().keySet());
    gone.removeIf(other -> agreed.parts().get(other) == Part.IN);
    directory.leaving(gone);
    gone.removeIf(other -> agreed.parts().get(other) != Part.GONE);
    directory.gone(gone);
  }

  /**
   * A change is persisted before this node acts on it, so that a restart cannot go back an epoch.
   */
  private boolean adopt() {
    var known = directory.table();
    var table = agreed.table();
    var changed = new TreeMap<>(table);
    changed.entrySet().removeIf(it -> !isNewer(it.getValue(), known.get(it.getKey())));
    if (changed.isEmpty()) {
      return false;
    }
    isAdopting = true;
    changed.forEach(
        (partition, replicas) -> {
          var before = known.get(partition);
          if (before != null && before.isNew(self) && !replicas.isMoving()) {
            node.trace().emit("partition-taken", "partition", partition, "of", table.size());
          }
        });
    // A copy counts only for the move that it was made for.
    whole.removeIf(
        it -> changed.containsKey(it) && !(isMine(known.get(it)) && isMine(changed.get(it))));
    replicaHost.adopt(changed, () -> context.getSelf().tell(Done.ADOPTED));
    return true;
  }

  private static boolean isNewer(Homes replicas, Homes known) {
    return known == null || known.epoch() < replicas.epoch();
  }

  private boolean isMine(Homes replicas) {
    return replicas != null && replicas.all().contains(self);
  }

  /** Makes at most one write. Its result arrives as a change, which triggers the next. */
  private void act() {
    var table = agreed.table();
    if (table.isEmpty()) {
      bootstrap();
      return;
    }
    var parts = agreed.parts();
    if (pursueStatusChanges(parts)) {
      return;
    }
    if (!parts.containsKey(self)) {
      if (joins) {
        write(Agreed.key(self), Agreed.text(Part.IN));
      }
      return;
    }
    for (var entry : table.entrySet()) {
      if (entry.getValue().isNew(self) && whole.contains(entry.getKey())) {
        move(entry.getKey(), entry.getValue().moved());
        return;
      }
    }
    var staying = new TreeSet<>(parts.keySet());
    staying.removeIf(node -> parts.get(node) != Part.IN);
    if (rollBack(table, parts)) {
      return;
    }
    long moving = table.values().stream().filter(replicas -> replicas.isNew(self)).count();
    if (staying.contains(self) && moving < MAX_MOVING) {
      plan.next(self, table, staying)
          .ifPresent(
              next -> move(next.partition(), table.get(next.partition()).movingTo(next.next())));
    }
  }

  /**
   * Cancels a move to a node that is leaving or gone. That is safe at any step: every write during
   * the move also had a quorum of the current replicas.
   *
   * @return whether there was such a move
   */
  private boolean rollBack(SortedMap<Integer, Homes> table, SortedMap<NodeId, Part> parts) {
    for (var entry : table.entrySet()) {
      Homes replicas = entry.getValue();
      if (replicas.next().stream()
          .anyMatch(it -> replicas.isNew(it) && parts.getOrDefault(it, Part.IN) != Part.IN)) {
        move(entry.getKey(), Homes.of(replicas.epoch() + 1, replicas.now()));
        return true;
      }
    }
    return false;
  }

  /** The node with the lowest id bootstraps the ring, unless it has known one before. */
  private void bootstrap() {
    var nodes = new TreeSet<NodeId>();
    initial.values().forEach(nodes::addAll);
    if (directory.isKnown() || nodes.isEmpty() || !nodes.first().equals(self)) {
      return;
    }
    var all = new TreeMap<String, String>();
    initial.forEach(
        (partition, replicas) -> all.put(Agreed.key(partition), Homes.of(1, replicas).text()));
    nodes.forEach(node -> all.put(Agreed.key(node), Agreed.text(Part.IN)));
    var absent = new TreeMap<String, Optional<String>>();
    all.keySet().forEach(key -> absent.put(key, Optional.empty()));
    agreement.write(absent, all);
  }

  private void move(int partition, Homes next) {
    write(Agreed.key(partition), next.text());
  }

  private void write(String key, String text) {
    var expected = Collections.singletonMap(key, agreed.text(key));
    agreement.write(expected, Collections.singletonMap(key, text));
  }

  private Ring ring() {
    var parts = agreed.parts();
    var table = directory.table();
    var loads = new TreeMap<NodeId, Integer>();
    parts.keySet().forEach(node -> loads.put(node, 0));
    table.values().forEach(it -> it.all().forEach(node -> loads.merge(node, 1, Integer::sum)));
    var kept = new ArrayList<Kept>();
    loads.forEach(
        (node, load) -> kept.add(new Kept(node, parts.getOrDefault(node, Part.IN), load)));
    int moving = (int) table.values().stream().filter(Homes::isMoving).count();
    return new Ring(kept, moving, table.size());
  }
}

package dev.troupe.replication.store;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Replica.Command;
import dev.troupe.replication.store.Replica.Fetch;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.Leave;
import dev.troupe.replication.store.Replica.Merge;
import dev.troupe.replication.store.Replica.Merged;
import dev.troupe.replication.store.Replica.Outdated;
import dev.troupe.replication.store.Replica.Update;
import dev.troupe.replication.store.Store.CopiesFrom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Starts and stops this node's replicas as the ring changes, and routes requests to them. */
final class ReplicaHost {

  /** Tells the actor that the directory has changed. */
  static final Object LOOK = "look";

  private final NodeContext node;
  private final StoreSettings settings;
  private final Directory directory;
  private final Optional<Ring> began;
  private final Consumer<CopiesFrom> copying;
  private final ActorContext<Object> context;
  private final SortedMap<Integer, ActorRef<Command>> partitions = new TreeMap<>();

  /** The partitions that have moved away and may still be deleting their data. */
  private final SortedSet<Integer> leaving = new TreeSet<>();

  /**
   * Creates the actor. It fails if any replica does, so that a node never looks healthy with a part
   * missing.
   *
   * @param began the ring with which this node first started; empty if the ring is fixed
   * @param copying receives, for each partition, the nodes that it still has to copy from
   */
  static Behavior<Object> create(
      NodeContext node,
      StoreSettings settings,
      Directory directory,
      Optional<Ring> began,
      Consumer<CopiesFrom> copying) {
    return Behaviors.setup(
        context -> {
          var host = new ReplicaHost(node, settings, directory, began, copying, context);
          host.reopenFormer();
          host.look();
          node.discovery().announce(Replica.KEY, context.getSelf().narrow());
          return Behaviors.receive(Object.class)
              .onMessage(Command.class, host::receive)
              .onMessageEquals(LOOK, host::look)
              .onSignal(ChildFailed.class, ReplicaHost::fail)
              .onSignal(Terminated.class, host::left)
              .build();
        });
  }

  private ReplicaHost(
      NodeContext node,
      StoreSettings settings,
      Directory directory,
      Optional<Ring> began,
      Consumer<CopiesFrom> copying,
      ActorContext<Object> context) {
    this.node = node;
    this.settings = settings;
    this.directory = directory;
    this.began = began;
    this.copying = copying;
    this.context = context;
  }

  /** A crash may have come between handing a partition over and deleting it. */
  private void reopenFormer() {
    if (began.isPresent()) {
      directory.table().keySet().forEach(this::open);
    }
  }

  private Behavior<Object> look() {
    var mine = directory.partitionsOf(node.id());
    mine.stream().filter(partition -> !partitions.containsKey(partition)).forEach(this::open);
    for (int partition : List.copyOf(partitions.keySet())) {
      if (!mine.contains(partition) && leaving.add(partition)) {
        partitions.get(partition).tell(new Leave(partition));
      }
    }
    return Behaviors.same();
  }

  private void open(int partition) {
    var now = others(directory.homes(partition).now());
    var then =
        began
            .map(ring -> ring.homes(partition))
            .filter(replicas -> replicas.contains(node.id()))
            .map(this::others)
            .orElse(now);
    now.removeAll(directory.gone());
    var keeper =
        context.spawn(
            ReplicaActor.create(
                node, settings, directory, partition, then, began.map(ring -> now), copying),
            "partition-" + partition);
    context.watch(keeper);
    partitions.put(partition, keeper);
  }

  private List<NodeId> others(List<NodeId> replicas) {
    var others = new ArrayList<>(replicas);
    others.remove(node.id());
    return others;
  }

  private Behavior<Object> left(Terminated keeper) {
    partitions.values().remove(keeper.getRef().unsafeUpcast());
    leaving.retainAll(partitions.keySet());
    return look();
  }

  private Behavior<Object> receive(Command command) {
    Homes replicas = directory.homes(command.partition());
    if (replicas == null) {
      node.trace().emit("not-at-home", "partition", command.partition());
    } else if (command.epoch() < replicas.epoch()
        || command instanceof FetchPage page && page.epoch() > replicas.epoch()) {
      refuse(command, replicas.epoch());
    } else if (replicas.all().contains(node.id()) && !leaving.contains(command.partition())) {
      if (!partitions.containsKey(command.partition())) {
        look(); // The partition was assigned to this node just now.
      }
      partitions.get(command.partition()).tell(command);
    } else if (replicas.epoch() > 0
        && command instanceof Merge hint
        && hint.epoch() == Replica.UNCOUNTED) {
      hint.replyTo()
          .tell(new Merged(hint.request(), node.id())); // The new replica has copied the write.
    } else { // The sender has another ring, and must not count this node.
      node.trace().emit("not-at-home", "partition", command.partition());
    }
    return Behaviors.same();
  }

  private void refuse(Command command, long epoch) {
    var outdated = new Outdated(command.request(), node.id(), epoch);
    switch (command) {
      case Update c -> c.replyTo().tell(outdated);
      case Merge c -> c.replyTo().tell(outdated);
      case Fetch c -> c.replyTo().tell(outdated);
      case FetchPage c -> c.replyTo().tell(outdated);
      default ->
          throw new IllegalStateException(
              command + " is not a command that can be rejected for an outdated epoch");
    }
  }

  /**
   * Fails the parent with its child's cause, so that the node reports the real reason when it
   * exits.
   */
  static <T> Behavior<T> fail(ChildFailed child) {
    throw new IllegalStateException(child.getRef().path() + " failed", child.cause());
  }
}

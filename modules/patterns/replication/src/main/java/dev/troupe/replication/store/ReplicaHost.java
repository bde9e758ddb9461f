package dev.troupe.replication.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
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
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Starts and stops this node's replicas as the ring changes, and routes requests to them. */
final class ReplicaHost {

  /** Tells the actor that the directory has changed. */
  static final Object RECONCILE = "look";

  private final NodeContext node;
  private final StoreSettings settings;
  private final Plugins plugins;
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
  ReplicaHost(
      NodeContext node,
      StoreSettings settings,
      Plugins plugins,
      Directory directory,
      Optional<Ring> began,
      Consumer<CopiesFrom> copying,
      ActorContext<Object> context) {
    this.node = node;
    this.settings = settings;
    this.plugins = plugins;
    this.directory = directory;
    this.began = began;
    this.copying = copying;
    this.context = context;
  }

  Behavior<Object> start() {
    reopenFormer();
    reconcile();
    node.discovery().announce(Replica.KEY, context.getSelf().narrow());
    return Behaviors.receive(Object.class)
        .onMessage(Command.class, this::receive)
        .onMessageEquals(RECONCILE, this::reconcile)
        .onSignal(ChildFailed.class, Actors::failWith)
        .onSignal(Terminated.class, this::left)
        .build();
  }

  /** A crash may have come between handing a partition over and deleting it. */
  private void reopenFormer() {
    if (began.isPresent()) {
      directory.table().keySet().forEach(this::open);
    }
  }

  private Behavior<Object> reconcile() {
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
    var local = new ReplicaContext(node, settings, directory, partition, plugins);
    Behavior<Command> replica =
        Behaviors.setup(it -> new ReplicaActor(local, then, began.map(ring -> now), copying, it));
    partitions.put(partition, Actors.spawnWatched(context, replica, "partition-" + partition));
  }

  private List<NodeId> others(List<NodeId> replicas) {
    var others = new ArrayList<>(replicas);
    others.remove(node.id());
    return others;
  }

  private Behavior<Object> left(Terminated replica) {
    partitions.values().remove(replica.getRef().unsafeUpcast());
    leaving.retainAll(partitions.keySet());
    return reconcile();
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
        reconcile(); // The partition was assigned to this node just now.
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
    LongFunction<Outdated> outdated = request -> new Outdated(request, node.id(), epoch);
    switch (command) {
      case Update c -> c.replyTo().tell(outdated.apply(c.request()));
      case Merge c -> c.replyTo().tell(outdated.apply(c.request()));
      case Fetch c -> c.replyTo().tell(outdated.apply(c.request()));
      case FetchPage c -> c.replyTo().tell(outdated.apply(c.request()));
      default ->
          throw new IllegalStateException(
              command + " is not a command that can be rejected for an outdated epoch");
    }
  }
}

package dev.troupe.transactions.placement;

import dev.troupe.core.Wire;
import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apiguardian.api.API;

/**
 * One node's view of a name whose work is divided into partitions, each of which runs on one of the
 * nodes that have registered the name. See the package documentation. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Partitions {

  /** What runs under the name. */
  public interface Work {
    /**
     * Returns an actor that reports every number of partitions that was ever used, oldest first. It
     * runs once in the cluster, and must not stop.
     */
    Behavior<?> layout(Consumer<List<Integer>> report);

    /**
     * Returns the actor for {@link #tellCatalog}. It runs once in the cluster, from its first
     * message, and starts again with the next if it fails.
     */
    default Behavior<ForCatalog> catalog() {
      return Behaviors.empty();
    }

    Behavior<?> partition(int index);

    /** Returns whether a partition starts only with its first message. */
    boolean isLazy();

    /** Returns the message on which a partition finishes its work in flight, and then says so. */
    Object drain(Runnable drained);

    /** Returns how long a drain may take on a node that stays. The partition is then stopped. */
    default Duration drainTimeout() {
      return DRAIN_TIMEOUT;
    }

    /** Returns which partitions run best on this node at the moment; empty if nodes are equal. */
    default Optional<IntPredicate> preference() {
      return Optional.empty();
    }

    /** Finds the partition of a message to the name, and passes it to {@link #tell}. */
    void route(ActorContext<?> host, Object message);
  }

  /** A message for one partition. */
  public interface Addressed extends Wire {
    int partition();
  }

  /** A message for {@link Work#catalog}. */
  public interface ForCatalog extends Wire {}

  /**
   * The coordinator's decisions.
   *
   * @param hosts the host of each partition; empty while it moves
   * @param isUpgraded whether the formats of feature level 3 may be used
   * @param allowsRows whether every host has feature level 4
   * @param hasOnlyThisRelease always true. A host of version 0.5 answers no query otherwise
   * @param hasLevel5 whether every host has feature level 5; false from a coordinator of 0.5
   * @param standbys the hosts that could run a partition, and have none; empty from version 0.5
   */
  record Table(
      List<Integer> layout,
      List<Optional<ActorRef<PartitionHost.Message>>> hosts,
      boolean isUpgraded,
      boolean allowsRows,
      boolean hasOnlyThisRelease,
      boolean hasLevel5,
      List<ActorRef<PartitionHost.Message>> standbys) {
    static final Table NONE = new Table(List.of(), List.of(), false, false, true, false, List.of());

    Table {
      standbys = Objects.requireNonNullElse(standbys, List.of());
    }

    Optional<ActorRef<PartitionHost.Message>> hostOf(int partition) {
      return partition < hosts.size() ? hosts.get(partition) : Optional.empty();
    }
  }

  /** What a host has learned from its coordinators. The other decisions outlast the table. */
  record View(Table table, boolean wasUpgraded, boolean hasAllowedRows, boolean hadLevel5) {

    static final View INITIAL = new View(Table.NONE, false, false, false);

    View with(Table next) {
      return new View(
          next,
          next.isUpgraded(),
          hasAllowedRows || next.allowsRows(),
          hadLevel5 || next.hasLevel5());
    }

    View withoutTable() {
      return new View(Table.NONE, wasUpgraded, hasAllowedRows, hadLevel5);
    }
  }

  /** How long a partition waits for its work in flight before it moves. */
  public static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);

  static final String PREFIX = "troupe-partitions-";

  private final ClusterCalendar calendar;
  final NodeId node;

  final CompletableFuture<Done> left = new CompletableFuture<>();
  volatile ActorRef<PartitionHost.Message> host;

  volatile Consumer<Object> toCoordinator;

  /** Only the host replaces it. */
  volatile View view = View.INITIAL;

  Partitions(NodeId node, ClusterCalendar calendar) {
    this.calendar = calendar;
    this.node = node;
  }

  /** Returns whether the actor belongs to a partition. */
  public static boolean contains(ActorRef<?> actor) {
    return actor.path().toStringWithoutAddress().startsWith("/system/" + PREFIX);
  }

  /** Sends a message at most once. It is buffered while its partition moves. */
  public void tell(Addressed message) {
    host.tell(new PartitionHost.Outgoing(message));
  }

  /** Sends a message at most once. */
  public void tellCatalog(ForCatalog message) {
    toCoordinator.accept(message);
  }

  /** Returns what {@link Work#layout} reported. Partitions restart when it changes. */
  public List<Integer> layout() {
    return view.table().layout();
  }

  /** Returns whether the formats of feature level 3 may be used. */
  public boolean isUpgraded() {
    return view.table().isUpgraded();
  }

  /** Returns whether every node that may run a partition can read rows and compact events. */
  public boolean allowsRows() {
    return view.table().allowsRows();
  }

  /**
   * Returns whether no node that may run a partition runs version 0.5, or is held for a rollback to
   * it. Once true, it stays so while this node runs.
   */
  public boolean hasLevel5() {
    return view.hadLevel5();
  }

  public ClusterCalendar calendar() {
    return calendar;
  }

  /** Drains and stops this node's partitions permanently. */
  CompletionStage<Done> leave() {
    if (!left.isDone()) {
      host.tell(new PartitionHost.Leave(left));
    }
    return left;
  }

  List<Address> otherHosts() {
    Table table = view.table();
    return Stream.concat(
            table.hosts().stream().flatMap(Optional::stream), table.standbys().stream())
        .filter(it -> !it.equals(host))
        .map(it -> it.path().address())
        .toList();
  }

  boolean isMoving(ClusterEvent.CurrentClusterState cluster) {
    var reachable = new ArrayList<Address>(List.of(host.path().address()));
    cluster.getMembers().forEach(it -> reachable.add(it.address()));
    cluster.getUnreachable().forEach(it -> reachable.remove(it.address()));
    return view.table().hosts().stream()
        .anyMatch(it -> it.isEmpty() || !reachable.contains(it.get().path().address()));
  }
}

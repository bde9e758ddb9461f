package dev.troupe.replication.store;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.extension.ReplicatedParts;
import dev.troupe.core.extension.ReplicatedParts.Part;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.partition.Directory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Describes this node's part of the store for the journal's status. The actors push their state
 * here, so that an overloaded store does not delay the status. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class StoreStatus {

  /** Hints are a problem only after this time without progress, because a slow write leaves one. */
  public static final Duration MAX_HINT_STALL = Duration.ofMinutes(1);

  private static final String NAME = "the store";
  private static final String IF_LOST =
      "If it is gone, start a node with the same name and empty folders, which copies the keys from the other replicas. 'troupe journal replace' does not move the store";

  private final NodeContext node;
  private final Directory directory;

  /** The nodes that each partition still has to copy from. It is absent while it recovers. */
  private final Map<Integer, Set<NodeId>> sources = new ConcurrentSkipListMap<>();

  private final Map<NodeId, Long> stalledHints = new ConcurrentSkipListMap<>();

  public StoreStatus(NodeContext node, Directory directory) {
    this.node = node;
    this.directory = directory;
  }

  /**
   * Adds the store to the status, and returns what removes it.
   *
   * @param fixedRing empty if the nodes agree on the ring
   */
  public Runnable register(ActorSystem<?> system, Plugins plugins, Optional<Ring> fixedRing) {
    String journal =
        plugins.journal().isEmpty()
            ? system.settings().config().getString("pekko.persistence.journal.plugin")
            : plugins.journal();
    boolean inBackup = journal.equals("troupe.cluster-journal");
    Optional<String> layout =
        fixedRing.map(
            it ->
                "troupe.store { nodes = %s, partitions = %d, replication-factor = %d }"
                    .formatted(it.nodes(), it.partitions(), it.replicationFactor()));
    return ReplicatedParts.of(system).register(NAME, () -> completedStage(part(inBackup, layout)));
  }

  void copiesFrom(int partition, Set<NodeId> others) {
    sources.put(partition, others);
  }

  /** Sets how many hints and marks for a replica have stalled; 0 if they make progress. */
  public void stalledHints(NodeId target, long count) {
    stalledHints.put(target, count);
  }

  private Part part(boolean inBackup, Optional<String> layout) {
    var replicas = node.discovery().peers(Replica.KEY);
    return new Part(
        NAME,
        directory.table().values().stream()
            .map(it -> it.now().stream().map(NodeId::name).sorted().toList())
            .distinct()
            .toList(),
        directory.nodes().stream()
            .filter(it -> replicas.find(it).isPresent())
            .map(NodeId::name)
            .toList(),
        obstacle(),
        stalledHints.entrySet().stream()
            .filter(it -> it.getValue() > 0)
            .map(
                it ->
                    "the store's hints for %1$s have waited for over %2$d s, so that replica lacks writes (hints and marked keys: %3$d). Check that %1$s runs, and its disk and network"
                        .formatted(it.getKey(), MAX_HINT_STALL.toSeconds(), it.getValue()))
            .toList(),
        IF_LOST,
        inBackup,
        layout);
  }

  /** A partition that is moving to this node is left out, because its old replicas still serve. */
  private Optional<String> obstacle() {
    List<Integer> own =
        directory.partitionsOf(node.id()).stream()
            .filter(it -> !directory.homes(it).isNew(node.id()))
            .toList();
    long recovering = own.stream().filter(it -> !sources.containsKey(it)).count();
    if (recovering > 0) {
      return Optional.of("is recovering %d partitions from its disk".formatted(recovering));
    }
    var copying =
        own.stream()
            .flatMap(it -> Stream.ofNullable(sources.get(it)))
            .filter(it -> !it.isEmpty())
            .toList();
    var from = new TreeSet<NodeId>();
    copying.forEach(from::addAll);
    return copying.isEmpty()
        ? Optional.empty()
        : Optional.of("is copying %d partitions from %s".formatted(copying.size(), from));
  }
}

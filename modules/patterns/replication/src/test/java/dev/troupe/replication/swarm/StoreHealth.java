package dev.troupe.replication.swarm;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Store;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Inspects the nodes, and reports the first way in which the store is not fully healthy. */
final class StoreHealth {

  private final StoreCluster cluster;
  private final int partitions;

  StoreHealth(StoreCluster cluster, int partitions) {
    this.cluster = cluster;
    this.partitions = partitions;
  }

  Optional<String> problem() {
    var table = cluster.table(partitions);
    if (table.size() < partitions) {
      return Optional.of("the ring is not bootstrapped");
    }
    for (Homes replicas : table.values()) {
      if (replicas.isMoving() || !cluster.staying().containsAll(replicas.now())) {
        return Optional.of("a ring change is unfinished: " + replicas.text());
      }
    }
    return first(cluster.running(), this::copying)
        .or(() -> first(table.keySet(), partition -> data(partition, table.get(partition))))
        .or(() -> first(cluster.running(), this::hints));
  }

  /** Returns the size of one replica of all keys. Call it when there is no problem. */
  long liveBytes() {
    return cluster.table(partitions).entrySet().stream()
        .flatMap(
            it ->
                contents(it.getValue().now().getFirst(), it.getKey(), it.getValue().epoch())
                    .orElseThrow()
                    .stream())
        .mapToLong(Replica.Stored::size)
        .sum();
  }

  private static <T> Optional<String> first(
      Collection<T> all, Function<T, Optional<String>> check) {
    return all.stream().flatMap(it -> check.apply(it).stream()).findFirst();
  }

  private Optional<String> copying(NodeId node) {
    var status = cluster.<Store.Command, Store.Home>ask(node, Store.KEY, Store.GetHome::new);
    return status.filter(it -> it.copying() == 0).isPresent()
        ? Optional.empty()
        : Optional.of("a node is down or still copying: %s %s".formatted(node, status));
  }

  private Optional<String> hints(NodeId node) {
    var figures = cluster.<Hints.Command, Hints.Figures>ask(node, Hints.KEY, Hints.GetFigures::new);
    if (figures.isEmpty()) {
      return Optional.of("no reply about hints from " + node);
    }
    var targets = figures.get().targets();
    return first(
            targets,
            it ->
                Optional.of("hints remain: " + it)
                    .filter(any -> it.waiting() > 0 || it.bytes() > 0))
        .or(
            () ->
                first(
                    targets,
                    it -> Optional.of("keys remain marked: " + it).filter(any -> it.marked() > 0)));
  }

  private Optional<String> data(int partition, Homes replicas) {
    var copies =
        replicas.now().stream()
            .map(node -> contents(node, partition, replicas.epoch()))
            .distinct()
            .toList();
    if (copies.size() > 1 || copies.getFirst().isEmpty()) {
      return Optional.of("the replicas differ in partition " + partition);
    }
    return copies.getFirst().get().stream()
        .filter(it -> it.state().values().stream().allMatch(Content.TOMBSTONE::equals))
        .findFirst()
        .map(it -> "a tombstone remains: " + it);
  }

  private Optional<List<Replica.Stored>> contents(NodeId node, int partition, long epoch) {
    var all = new ArrayList<Replica.Stored>();
    while (true) {
      String after = all.isEmpty() ? "" : all.getLast().key();
      var reply =
          cluster.<Replica.Command, Replica.Reply>ask(
              node, Replica.KEY, to -> new Replica.FetchPage(0, partition, after, to, epoch));
      if (!(reply.orElse(null) instanceof Replica.Page page)) {
        return Optional.empty();
      }
      all.addAll(page.keys());
      if (page.last()) {
        return Optional.of(all);
      }
    }
  }
}

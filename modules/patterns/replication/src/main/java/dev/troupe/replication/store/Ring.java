package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The initial placement of keys. The key space is divided into equal partitions (Dynamo §6.2,
 * strategy 3). A partition's replicas are consecutive nodes in the order of their ids, starting one
 * node further for each partition. This balances the load and keeps the number of replica sets
 * small, which makes it less likely that simultaneous failures lose data (Cidon et al., "Copysets",
 * ATC 2013).
 *
 * <p>Placement depends only on the configured nodes, never on which are reachable.
 *
 * @param nodes all nodes that store data; sorted by id
 * @param partitions the number of partitions, which can never change
 * @param copies the replication factor (Dynamo's N)
 */
public record Ring(List<NodeId> nodes, int partitions, int copies) {

  /**
   * Validates the ring.
   *
   * @throws IllegalArgumentException if a node is listed twice, or there are fewer nodes than
   *     replicas
   */
  public Ring {
    nodes = nodes.stream().sorted().toList();
    if (nodes.stream().distinct().count() < nodes.size()) {
      throw new IllegalArgumentException("a node is listed twice in " + nodes + ": name each once");
    }
    if (copies < 1 || copies > nodes.size()) {
      throw new IllegalArgumentException(
          "%d replicas do not fit on distinct nodes of %s: use 1 to %d"
              .formatted(copies, nodes, nodes.size()));
    }
    if (partitions < 1) {
      throw new IllegalArgumentException(partitions + " partitions: use 1 or more");
    }
  }

  /** Returns the key's partition, counted from 0. MD5 (Dynamo §4.2) spreads similar keys evenly. */
  public int partition(String key) {
    try {
      byte[] hash = MessageDigest.getInstance("MD5").digest(key.getBytes(StandardCharsets.UTF_8));
      return (int) Long.remainderUnsigned(ByteBuffer.wrap(hash).getLong(), partitions);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has MD5", e);
    }
  }

  /** Returns the partition's replicas, in order of preference. */
  public List<NodeId> homes(int partition) {
    return IntStream.range(0, copies)
        .mapToObj(i -> nodes.get((partition + i) % nodes.size()))
        .toList();
  }

  /** Returns the replicas of every partition. */
  public SortedMap<Integer, List<NodeId>> table() {
    var table = new TreeMap<Integer, List<NodeId>>();
    IntStream.range(0, partitions).forEach(partition -> table.put(partition, homes(partition)));
    return table;
  }

  /** Returns a new directory with this placement. */
  public Directory directory() {
    var table = new TreeMap<Integer, Homes>();
    table().forEach((partition, replicas) -> table.put(partition, Homes.of(0, replicas)));
    return new Directory(table);
  }

  /** Returns the partitions that the node stores, in order. */
  public List<Integer> partitionsOf(NodeId node) {
    return IntStream.range(0, partitions).filter(p -> homes(p).contains(node)).boxed().toList();
  }

  /** Returns {@link #copies()} under its standard name. */
  public int replicationFactor() {
    return copies;
  }

  /** Returns {@link #homes(int)} under its standard name. */
  public List<NodeId> replicas(int partition) {
    return homes(partition);
  }
}

package dev.troupe.replication.partition;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Partitioning.Part;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The agreed state of the ring.
 *
 * @param texts the raw keys and values
 * @param table the replicas of every partition; empty until the ring is bootstrapped
 * @param parts the status of each node
 */
record Agreed(
    SortedMap<String, String> texts,
    SortedMap<Integer, Homes> table,
    SortedMap<NodeId, Part> parts) {

  static final Agreed NONE = new Agreed(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  private static final String PARTITION = "partition/";
  private static final String NODE = "node/";

  /**
   * @param known the number of partitions, which never changes; 0 if it is not known yet
   * @throws IllegalArgumentException if the entries are malformed or incomplete
   */
  static Agreed parse(SortedMap<String, String> texts, int known) {
    var table = new TreeMap<Integer, Homes>();
    var parts = new TreeMap<NodeId, Part>();
    texts.forEach(
        (key, text) -> {
          try {
            if (key.startsWith(PARTITION)) {
              table.put(Integer.valueOf(key.substring(PARTITION.length())), Homes.parse(text));
            } else if (key.startsWith(NODE)) {
              parts.put(new NodeId(key.substring(NODE.length())), part(text));
            }
          } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("%s = %s".formatted(key, text), e);
          }
        });
    int all = known > 0 || table.isEmpty() ? known : table.lastKey() + 1;
    if (table.size() != all || all > 0 && table.lastKey() != all - 1) {
      throw new IllegalArgumentException(
          "expected %d partitions, found %d".formatted(all, table.size()));
    }
    return new Agreed(new TreeMap<>(texts), table, parts);
  }

  static String key(int partition) {
    return PARTITION + partition;
  }

  static String key(NodeId node) {
    return NODE + node;
  }

  static String text(Part part) {
    return part.name().toLowerCase(Locale.ROOT);
  }

  private static Part part(String text) {
    return Part.valueOf(text.toUpperCase(Locale.ROOT));
  }

  /** Returns the raw value of a key. */
  Optional<String> text(String key) {
    return Optional.ofNullable(texts.get(key));
  }
}

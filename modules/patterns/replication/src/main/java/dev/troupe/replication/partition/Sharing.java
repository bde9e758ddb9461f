package dev.troupe.replication.partition;

import java.util.Optional;
import java.util.TreeMap;

/**
 * How the nodes of a store share its partitions.
 *
 * @param directory the placement, for all actors of this node
 * @param agreement through which the placement changes; empty for a fixed ring
 * @param plan chooses the partitions to move when nodes join or leave
 */
public record Sharing(Directory directory, Optional<Agreement> agreement, Plan plan) {

  /** Returns a fixed ring: no node joins or leaves. */
  public static Sharing fixed(Directory directory) {
    return new Sharing(directory, Optional.empty(), Plan::fewestMoves);
  }

  /** Returns an agreed ring that moves as few partitions as possible. */
  public static Sharing agreed(Agreement agreement) {
    return agreed(agreement, Plan::fewestMoves);
  }

  /** Returns an agreed ring with a custom plan. */
  public static Sharing agreed(Agreement agreement, Plan plan) {
    return new Sharing(new Directory(new TreeMap<>()), Optional.of(agreement), plan);
  }
}

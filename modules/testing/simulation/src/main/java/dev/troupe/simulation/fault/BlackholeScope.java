package dev.troupe.simulation.fault;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.apiguardian.api.API;

/** The links that a random blackhole affects: those between two sets of nodes. */
@API(status = API.Status.INTERNAL)
public record BlackholeScope(List<NodeId> one, List<NodeId> other) {

  /** Chooses one node, a partition, one link or all links, with equal probability. */
  public static BlackholeScope choose(List<NodeId> nodes, long seed) {
    var random = new SplittableRandom(seed);
    List<NodeId> ids = new ArrayList<>(nodes);
    Collections.shuffle(ids, random);
    return switch (ids.size() < 2 ? 0 : random.nextInt(4)) {
      case 0 -> split(ids, 1);
      case 1 -> split(ids, random.nextInt(1, ids.size()));
      case 2 -> split(ids.subList(0, 2), 1);
      default -> new BlackholeScope(ids, ids);
    };
  }

  private static BlackholeScope split(List<NodeId> ids, int at) {
    return new BlackholeScope(ids.subList(0, at), ids.subList(at, ids.size()));
  }
}

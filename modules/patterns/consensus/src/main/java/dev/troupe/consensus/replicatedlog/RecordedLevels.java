package dev.troupe.consensus.replicatedlog;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.node.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The feature levels that the journal's groups on this node have recorded. They also hold for a
 * voter that is down, because it cannot rejoin its group with an older build. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class RecordedLevels {
  private static final PerSystem<RecordedLevels> INSTANCE =
      new PerSystem<>(system -> new RecordedLevels());

  private final Map<Integer, Members> groups = new TreeMap<>();

  private RecordedLevels() {}

  public static RecordedLevels of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  public synchronized void update(int group, Members members) {
    groups.put(group, members);
  }

  /** Returns the highest level of a group in which the node votes. */
  public synchronized int levelOf(NodeId node) {
    return groups.values().stream()
        .filter(it -> it.voters().contains(node))
        .mapToInt(Members::featureLevel)
        .max()
        .orElse(FeatureLevel.INITIAL);
  }
}

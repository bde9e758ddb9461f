package dev.troupe.core.cluster;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.node.NodeId;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The nodes that this node's disk names as members of its groups. Formation joins them even if the
 * settings do not list them, as during a resize. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class RecordedPeers {

  private static final PerSystem<Set<String>> NAMES =
      new PerSystem<>(system -> new ConcurrentSkipListSet<>());

  private RecordedPeers() {}

  public static void add(ActorSystem<?> system, Collection<NodeId> members) {
    members.forEach(it -> NAMES.in(system).add(it.name()));
  }

  static boolean contains(ActorSystem<?> system, String name) {
    return NAMES.in(system).contains(name);
  }
}

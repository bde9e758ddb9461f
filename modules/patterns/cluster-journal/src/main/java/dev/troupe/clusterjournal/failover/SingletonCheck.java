package dev.troupe.clusterjournal.failover;

import dev.troupe.core.node.NodeContext;
import dev.troupe.pekko.Singletons;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Warns once of each of the application's singletons that has no lease. A node without the
 * journal's majority keeps running, so nothing else stops such a singleton during a partition.
 */
final class SingletonCheck {
  private static final String LEASE = "pekko.cluster.singleton.use-lease";
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The journal fences Troupe's own singletons. */
  private static final String OWN_PREFIX = "troupe-";

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final boolean hasLease;
  private final Set<String> reported = new TreeSet<>();
  private Duration dueAt;

  SingletonCheck(ActorSystem<?> system, NodeContext node, Duration now) {
    var config = system.settings().config();
    this.system = system;
    this.node = node;
    this.dueAt = now;
    this.hasLease = config.hasPath(LEASE) && !config.getString(LEASE).isEmpty();
  }

  void runIfDue(Duration now) {
    if (hasLease || now.compareTo(dueAt) < 0) {
      return;
    }
    dueAt = now.plus(INTERVAL);
    for (String name : Singletons.of(system)) {
      if (!name.startsWith(OWN_PREFIX) && reported.add(name)) {
        node.trace().emit("singleton-without-lease", "singleton", name);
      }
    }
  }
}

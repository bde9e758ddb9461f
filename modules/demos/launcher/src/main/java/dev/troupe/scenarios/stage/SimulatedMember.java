package dev.troupe.scenarios.stage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.cluster.Formation;
import dev.troupe.core.cluster.Watchdog;
import dev.troupe.core.live.ClusterDiscovery;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;

/** Makes a simulated node join a Pekko cluster in the same way as a real node. */
final class SimulatedMember {

  /** Troupe's detector measures pauses of the JVM, which all simulated nodes share. */
  private static final String DETECTOR = "pekko.cluster.failure-detector.implementation-class";

  private static final String JOURNAL = "troupe.cluster-journal.nodes";

  private static final Config CLUSTER =
      ConfigFactory.parseString("pekko.actor.provider = cluster, pekko.cluster.seed-nodes = []")
          .withFallback(ConfigFactory.parseResources("troupe-loopback.conf"))
          .withFallback(nodes("pekko.cluster").withoutPath(DETECTOR))
          .withFallback(nodes("pekko.persistence"));

  private SimulatedMember() {}

  private static Config nodes(String path) {
    return ConfigFactory.parseResources("troupe-node.conf").withOnlyPath(path);
  }

  /**
   * Returns the settings of the actor system.
   *
   * @param given the job's settings
   */
  static Config settings(Config given) {
    return journal(given).withFallback(given.withOnlyPath("pekko")).withFallback(CLUSTER);
  }

  /**
   * The cluster journal identifies simulated nodes by host name, which is derived from the node id.
   */
  static Config journal(Config given) {
    if (!given.hasPath(JOURNAL)) {
      return ConfigFactory.empty();
    }
    var hosts = given.getStringList(JOURNAL).stream().map(id -> "node-" + id).toList();
    return given
        .withOnlyPath("troupe.cluster-journal")
        .withFallback(given.withOnlyPath("troupe.replicated-log"))
        .withValue(JOURNAL, ConfigValueFactory.fromIterable(hosts));
  }

  /** Returns the context of a member, which finds its peers through Pekko, as a real node does. */
  static NodeContext context(NodeContext node, ActorSystem<?> system) {
    return new LiveNode(
        node.id(),
        node.monotonic(),
        node.wall(),
        new ClusterDiscovery(system, node.id()),
        node.trace());
  }

  /**
   * @param all the ids of all members
   * @param guardian the node's own guardian
   */
  static Behavior<Void> of(
      NodeContext node, List<String> all, Function<NodeContext, Behavior<Void>> guardian) {
    return Behaviors.setup(
        context -> {
          ActorSystem<?> system = context.getSystem();
          var cluster = Cluster.get(system);
          // Hosts are named after their nodes.
          String self = cluster.selfAddress().toString();
          var contacts = all.stream().map(id -> self.replace(node.id().name(), id)).toList();
          Formation.start(system, contacts, node);
          Watchdog.start(system, node, false);
          cluster.registerOnMemberUp(() -> node.trace().emit("member-up"));
          return guardian.apply(context(node, system));
        });
  }
}

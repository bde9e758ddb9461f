package dev.troupe.clusterjournal.failover;

import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Starts this package's services. Without Pekko Cluster it loads none of that library's classes.
 */
@API(status = API.Status.INTERNAL)
public final class Failover {

  private static final String PROVIDER = Failover.class.getPackageName() + ".JournalDowning";

  private Failover() {}

  /** Notes that this node runs a member of the group. */
  public static void hosts(ActorSystem<?> system, NodeContext node, int group) {
    if (!system.address().hasLocalScope()) {
      LeadershipHandoff.install(system, node, group);
    }
  }

  public static void start(ActorSystem<?> system, NodeContext node, GroupRequests groups) {
    if (system.address().hasLocalScope()) {
      return;
    }

    var config = system.settings().config();
    String key = "pekko.cluster.downing-provider-class";
    if (config.hasPath(key) && config.getString(key).equals(PROVIDER)) {
      Actors.start(
          system,
          "cluster-journal-downing",
          Downer.create(node, groups, DowningSettings.from(config)));
    }
  }
}

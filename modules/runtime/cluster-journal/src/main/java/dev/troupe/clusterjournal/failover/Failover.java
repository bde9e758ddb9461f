package dev.troupe.clusterjournal.failover;

import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.core.node.NodeContext;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Starts this package's services. Without Pekko Cluster it loads none of that library's classes.
 */
@API(status = API.Status.INTERNAL)
public final class Failover {

  private static final String PROVIDER = Failover.class.getPackageName() + ".JournalDowning";

  private Failover() {}

  /**
   * @param hosted the groups of which this node runs a member
   */
  public static void start(
      ActorSystem<?> system, NodeContext node, GroupRequests groups, List<Integer> hosted) {
    if (system.address().hasLocalScope()) {
      return;
    }
    LeadershipHandoff.install(system, node, hosted);
    var config = system.settings().config();
    String key = "pekko.cluster.downing-provider-class";
    if (config.hasPath(key) && config.getString(key).equals(PROVIDER)) {
      system.systemActorOf(
          Behaviors.supervise(Downer.create(node, groups, DowningSettings.from(config)))
              .onFailure(SupervisorStrategy.resume()),
          "cluster-journal-downing",
          Props.empty());
    }
  }
}

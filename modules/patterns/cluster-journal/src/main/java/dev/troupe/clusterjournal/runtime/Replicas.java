package dev.troupe.clusterjournal.runtime;

import dev.troupe.clusterjournal.admin.Resizer;
import dev.troupe.clusterjournal.backup.Exporter;
import dev.troupe.clusterjournal.client.GroupClients;
import dev.troupe.clusterjournal.failover.Failover;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.replica.GroupFolders;
import dev.troupe.clusterjournal.replica.LocalCompaction;
import dev.troupe.clusterjournal.replica.LocalNode;
import dev.troupe.clusterjournal.replica.NodeAgent;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.clusterjournal.replica.Splitter;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts this node's members of the groups: with the node, and when it learns of further groups.
 */
record Replicas(
    ActorSystem<?> system,
    NodeContext node,
    ClusterJournalSettings settings,
    Placement placement,
    GroupClients clients,
    LocalNode local,
    LocalCompaction compaction,
    Resizer resizer,
    int maxBytes) {

  /**
   * A listed node runs a member of every group, if only an idle one, and any node runs those that
   * are on its disk. The logs, not the settings, therefore decide where the replicas are.
   */
  void start() {
    boolean isListed = settings.nodes().contains(node.id());
    List<Integer> hosted =
        IntStream.concat(
                IntStream.range(0, isListed ? settings.groups() : 0),
                new GroupFolders(system, settings).replicas())
            .distinct()
            .boxed()
            .toList();
    Failover.start(system, node, clients);

    if (!isListed) {
      system
          .log()
          .info(
              "{}.nodes does not list this node ({}), so it holds only the replicas on its disk: {}",
              ClusterJournalSettings.PATH,
              node.id(),
              hosted.size());
    }
    var isFirst = new AtomicBoolean(true);
    ObjIntConsumer<ActorRef<NodeAgent.Message>> host =
        (agent, group) -> {
          if (isFirst.getAndSet(false)) {
            Exporter.start(system, node);
          }
          startReplica(group, agent);
        };
    Behavior<NodeAgent.Message> behavior =
        Behaviors.setup(
            it -> new NodeAgent(it, node.id(), hosted, host, placement, compaction, local).start());
    var agent = Actors.start(system, "cluster-journal-agent", behavior);
    hosted.forEach(group -> host.accept(agent, group));
  }

  private void startReplica(int group, ActorRef<NodeAgent.Message> agent) {
    settings.log(system.settings().config(), group); // rejects bad settings at the node's start
    Failover.hosts(system, node, group);
    var splitter = new Splitter(clients, group, settings.groups(), maxBytes() / 4 * 3);
    String name = ClusterJournalSettings.group(group);
    var member = JournalNode.create(this, agent, splitter);
    system.systemActorOf(JournalNode.watching(member, name), name + "-watcher", Props.empty());
  }
}

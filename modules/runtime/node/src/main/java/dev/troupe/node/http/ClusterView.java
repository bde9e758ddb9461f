package dev.troupe.node.http;

import dev.troupe.coordination.Coordination;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.node.Application;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.GroupProbe;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** This node's readiness. */
final class ClusterView {

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final Cluster cluster;
  private final EndpointSettings settings;
  private final SortedMap<String, GroupProbe> groups = new TreeMap<>();

  /** Whether this node's store has served a read. */
  private volatile boolean hasServed;

  ClusterView(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    this.system = system;
    this.node = node;
    this.cluster = Cluster.get(system);
    this.settings = settings;
    settings
        .groups()
        .forEach((name, group) -> groups.put(name, new GroupProbe(system, node, name, group)));
  }

  /** Returns what this node still needs before it can serve; empty if it is ready. */
  CompletionStage<List<String>> waitingFor() {
    CompletionStage<List<String>> missing = CompletableFuture.completedFuture(ownCluster());
    for (GroupProbe group : groups.values()) {
      missing = missing.thenCombine(group.missing(), ClusterView::with);
    }
    if (settings.sharesRing() && !hasServed) {
      missing = missing.thenCombine(store(), ClusterView::with);
    }
    return missing.thenApply(
        soFar -> {
          if (groups.containsKey(Coordination.GROUP)
              && !Coordination.of(system).toCompletableFuture().isDone()) {
            soFar.add("a first lease from the group " + Coordination.GROUP);
          }
          Application.installed().forEach(it -> soFar.addAll(it.waitingFor(node, settings)));
          return soFar;
        });
  }

  /**
   * The ring must be agreed and its partitions taken over first. After one successful read the
   * store counts as ready; replicas that fail later are reported by each request.
   */
  private CompletionStage<Optional<String>> store() {
    return read()
        .thenApply(
            served -> {
              if (!served) {
                return Optional.of(
                    "the store: a quorum of replicas that have taken over their partitions");
              }
              hasServed = true;
              return Optional.empty();
            });
  }

  private CompletionStage<Boolean> read() {
    return node.discovery()
        .peers(Store.KEY)
        .find(node.id())
        .map(
            own ->
                Asks.get(system)
                    .ask(
                        own,
                        (ActorRef<Store.GetReply> replyTo) ->
                            new Store.Get("ready", Level.QUORUM, replyTo),
                        GroupProbe.QUESTION)
                    .handle((reply, none) -> reply instanceof Store.Found))
        .orElse(CompletableFuture.completedFuture(false));
  }

  private List<String> ownCluster() {
    var missing = new ArrayList<String>();
    if (cluster.selfMember().status() != MemberStatus.up()) {
      missing.add("the cluster: this member is " + cluster.selfMember().status());
    }
    return missing;
  }

  private static List<String> with(List<String> missing, Optional<String> more) {
    more.ifPresent(missing::add);
    return missing;
  }
}

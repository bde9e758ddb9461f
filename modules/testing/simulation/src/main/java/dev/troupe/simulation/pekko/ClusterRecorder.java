package dev.troupe.simulation.pekko;

import dev.troupe.simulation.explain.Actor;
import dev.troupe.simulation.explain.Description;
import dev.troupe.simulation.explain.Entry.Kind;
import dev.troupe.simulation.explain.Explanation;
import dev.troupe.simulation.explain.Recorder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/** Records changes of membership, and where shards, entities and singletons start. */
final class ClusterRecorder {

  private static final String EVENT = "org.apache.pekko.cluster.ClusterEvent$";

  private final Recorder recorder;
  // None of these collections is iterated.
  private final Map<String, String> latestNodes = new HashMap<>();
  private final Map<String, Incarnation> running = new HashMap<>();
  private final Set<List<Object>> seenOnce = new HashSet<>();

  ClusterRecorder(Recorder recorder) {
    this.recorder = recorder;
  }

  void started(Incarnation node, ActorCell cell, Actor actor) {
    ActorPath path = cell.self().path();
    if (ActorLocations.isShard(cell)) {
      String before = latestNodes.put(actor.name(), node.name());
      if (before != null && !before.equals(node.name())) {
        recorder.clusterEvent(
            "shards of %s moved from %s to {2}: {1}".formatted(path.parent().name(), before),
            path.name(),
            node.name());
      }
    } else if (actor.isMobile()) {
      String before = latestNodes.put(actor.name(), node.name());
      Incarnation other = running.put(actor.name(), node);
      boolean runsTwice = other != null && other.alive();
      String origin =
          runsTwice
              ? " (%s on %s)".formatted(Explanation.STILL_RUNNING, other.name())
              : before == null ? "" : " (previously on " + before + ")";
      if (ActorLocations.isSingleton(path)) {
        recorder.clusterEvent(
            "singletons started on {2}" + origin + ": {1}", actor.name(), node.name());
      } else if (before != null) {
        recorder.add(Kind.START, actor, recorder.cause(), Description.plain("starts" + origin));
      }
    }
  }

  void stopped(Incarnation node, Actor actor) {
    running.remove(actor.name(), node);
  }

  void dispatched(Incarnation node, Object message) {
    if (message.getClass().getName().startsWith(EVENT)) {
      Membership.record(this, node, message);
    }
  }

  /** Loaded only if there is a cluster, since Pekko Cluster is an optional dependency. */
  private static final class Membership {

    private static void record(ClusterRecorder cluster, Incarnation node, Object event) {
      switch (event) {
        // Pekko also marks a member as unreachable when it downs it.
        case ClusterEvent.UnreachableMember lost
            when !lost.member().status().equals(MemberStatus.down()) ->
            seen(cluster, node, "unreachable: {1} (seen by {2})", lost.member());
        case ClusterEvent.ReachableMember found ->
            seen(cluster, node, "reachable again: {1} (seen by {2})", found.member());
        case ClusterEvent.MemberDowned downed ->
            seen(cluster, node, "downed: {1} (seen by {2})", downed.member());
        case ClusterEvent.MemberLeft left when isNews(cluster, node, "left", left.member()) ->
            cluster.recorder.clusterEvent("leaving the cluster: {1}", node.name(), "");
        case ClusterEvent.MemberUp up when isNews(cluster, node, "up", up.member()) ->
            cluster.recorder.clusterEvent(
                up.member().upNumber() == 1
                    ? node.name() + " " + Explanation.NEW_CLUSTER
                    : "joined the cluster: {1}",
                node.name(),
                "");
        default -> {
          // The other events follow from these.
        }
      }
    }

    /** Returns whether a node learns this about itself for the first time. */
    private static boolean isNews(
        ClusterRecorder cluster, Incarnation node, String what, Member member) {
      return member.address().equals(node.remoting().address())
          && cluster.seenOnce.add(List.of(what, member.uniqueAddress()));
    }

    private static void seen(
        ClusterRecorder cluster, Incarnation node, String template, Member member) {
      String name = ActorRecorder.nodeAt(node, member.address());
      cluster.recorder.clusterEvent(template, name, node.name());
    }
  }
}

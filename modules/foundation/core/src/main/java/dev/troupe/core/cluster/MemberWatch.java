package dev.troupe.core.cluster;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeContext;
import dev.troupe.pekko.AbsentReplicator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.Member;

/**
 * Follows the members for {@code troupe.conf}. It logs their changes in place of Pekko, whose own
 * lines tell the operator to join nodes by hand.
 */
record MemberWatch(
    Cluster cluster,
    NodeContext node,
    SingletonMargin margin,
    PlannedAbsences absences,
    Monitoring monitoring) {

  static void start(ActorSystem<?> system, NodeContext node) {
    var watch =
        new MemberWatch(
            Cluster.get(system),
            node,
            SingletonMargin.install(system, node),
            PlannedAbsences.of(system),
            Monitoring.get(system));
    Behavior<ClusterDomainEvent> behavior =
        Behaviors.setup(
            context -> {
              watch
                  .cluster()
                  .subscribe(
                      Adapter.toClassic(context.getSelf()),
                      ClusterEvent.initialStateAsEvents(),
                      ClusterEvent.MemberEvent.class,
                      ClusterEvent.ReachableMember.class);
              return watch.alone(system);
            });
    Actors.start(system, "troupe-member-watch", behavior);
  }

  /** Only another member's shard coordinator needs the {@link AbsentReplicator}. */
  private Behavior<ClusterDomainEvent> alone(ActorSystem<?> system) {
    return Behaviors.receiveMessage(
        event -> {
          Behavior<ClusterDomainEvent> same = receive(event);
          if (event instanceof ClusterEvent.MemberEvent it
              && !it.member().address().equals(cluster.selfAddress())) {
            Actors.start(system, "troupe-absent-replicator", AbsentReplicator.create());
            return Behaviors.receiveMessage(this::receive);
          }
          return same;
        });
  }

  private Behavior<ClusterDomainEvent> receive(ClusterDomainEvent event) {
    switch (event) {
      case ClusterEvent.MemberUp it -> {
        absences.returned(it.member().address());
        log(it.member(), "is up");
      }
      case ClusterEvent.ReachableMember it -> log(it.member(), "is reachable again");
      case ClusterEvent.MemberLeft it -> absences.left(it.member().address());
      case ClusterEvent.MemberExited it -> absences.left(it.member().address());
      case ClusterEvent.MemberRemoved it -> {
        margin.removed(it.member());
        if (it.member().address().equals(cluster.selfAddress())
            && absences.includes(cluster.selfAddress())) {
          monitoring.closeLog();
        } else if (!cluster.isTerminated()) { // or else Pekko reports every member as removed
          log(it.member(), absences.includes(it.member().address()) ? "has left" : "was removed");
        }
      }
      default -> {
        // The steps in between mean nothing to an operator.
      }
    }
    return Behaviors.same();
  }

  private void log(Member member, String change) {
    node.trace()
        .emit("cluster-member", "member", member.address().getHost().orElse(""), "change", change);
  }
}

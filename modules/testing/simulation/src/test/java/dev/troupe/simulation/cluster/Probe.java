package dev.troupe.simulation.cluster;

import dev.troupe.core.trace.Trace;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Stops a node that would never serve again, so that it is restarted and rejoins:
 *
 * <ul>
 *   <li>A node that has seen fewer members than a quorum for 30 s. The resolver does not act,
 *       because the other nodes are not unreachable: they were removed or never joined.
 *   <li>A node whose Distributed Data replicator has stopped, because it mistook the removal of the
 *       node's previous incarnation for its own. The shard coordinator would wait indefinitely.
 *   <li>The oldest member, if it has had no shard coordinator for 30 s. It has handed the
 *       coordinator over to a member of a previous cluster, and never starts another.
 * </ul>
 */
public final class Probe {

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final int MAX_FAILED_PROBES = 6;

  public enum Look {
    AROUND
  }

  private Probe() {}

  public static Behavior<Look> create(int quorum, Trace trace) {
    return Behaviors.setup(
        context -> {
          var data = DistributedData.get(Adapter.toClassic(context.getSystem())).replicator();
          context.watch(Adapter.toTyped(data));
          return Behaviors.withTimers(
              timers -> {
                timers.startTimerWithFixedDelay(Look.AROUND, INTERVAL);
                return looking(context, quorum, trace, 0);
              });
        });
  }

  private static Behavior<Look> looking(
      ActorContext<Look> context, int quorum, Trace trace, int inVain) {
    return Behaviors.receive(Look.class)
        .onMessage(
            Look.class,
            look -> {
              boolean hasQuorum = up(context.getSystem()) >= quorum;
              if (hasQuorum && !lacksCoordinator(context.getSystem())) {
                return looking(context, quorum, trace, 0);
              }
              if (inVain < MAX_FAILED_PROBES) {
                return looking(context, quorum, trace, inVain + 1);
              }
              return end(context, trace, hasQuorum ? "no-coordinator" : "no-quorum");
            })
        .onSignal(Terminated.class, data -> end(context, trace, "no-data"))
        .build();
  }

  private static Behavior<Look> end(ActorContext<Look> context, Trace trace, String why) {
    trace.emit(why);
    context.getSystem().terminate();
    return Behaviors.stopped();
  }

  private static boolean lacksCoordinator(ActorSystem<?> system) {
    var cluster = Cluster.get(system);
    return !cluster.state().members().exists(other -> other.isOlderThan(cluster.selfMember()))
        && ClusterSharding.get(Adapter.toClassic(system)).getShardTypeNames().stream()
            .anyMatch(type -> !runs(system, "/system/sharding/" + type + "Coordinator/singleton"));
  }

  /** The placeholder for a missing actor has no uid. */
  private static boolean runs(ActorSystem<?> system, String path) {
    return ActorRefResolver.get(system).resolveActorRef(system.address() + path).path().uid() != 0;
  }

  private static int up(ActorSystem<?> system) {
    int up = 0;
    for (var member : Cluster.get(system).state().getMembers()) {
      up += member.status().equals(MemberStatus.up()) ? 1 : 0;
    }
    return up;
  }
}

package dev.troupe.transactions.example;

import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;

/** Orchestrators and services that fail over between the nodes of a cluster. */
public final class FailoverOwners {

  private FailoverOwners() {}

  /**
   * Call it on every node. Each owner runs on one of them, and restarts on another if that is lost.
   *
   * @param names of the owners, which must be stable because they identify stored data
   * @param trace receives their trace events
   */
  public static void start(
      ActorSystem<?> system,
      List<String> names,
      Function<NodeContext, Behavior<?>> owner,
      Trace trace) {
    ShardedDaemonProcess.get(system)
        .init(
            Void.class,
            "owners",
            names.size(),
            number ->
                Behaviors.setup(
                    context -> {
                      var node = LiveNode.of(new NodeId(names.get(number)), system, trace);
                      // If the child stops, this actor stops too, and Pekko restarts it.
                      context.watch(context.spawn(owner.apply(node), "owner"));
                      return Behaviors.empty();
                    }));
  }
}

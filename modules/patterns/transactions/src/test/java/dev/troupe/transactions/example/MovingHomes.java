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

/** Sagas and services that are at home in the cluster, and on no particular node. */
public final class MovingHomes {

  private MovingHomes() {}

  /**
   * Called on every node. Each home is on one of them, and on another when that one is gone.
   *
   * @param names of the homes: what is stored is found by them
   * @param trace of what they do
   */
  public static void start(
      ActorSystem<?> system,
      List<String> names,
      Function<NodeContext, Behavior<?>> home,
      Trace trace) {
    ShardedDaemonProcess.get(system)
        .init(
            Void.class,
            "homes",
            names.size(),
            number ->
                Behaviors.setup(
                    context -> {
                      var node = LiveNode.of(new NodeId(names.get(number)), system, trace);
                      // If the child stops, this actor stops too, and Pekko restarts it.
                      context.watch(context.spawn(home.apply(node), "home"));
                      return Behaviors.empty();
                    }));
  }
}

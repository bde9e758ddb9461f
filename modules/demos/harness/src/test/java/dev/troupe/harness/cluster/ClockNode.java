package dev.troupe.harness.cluster;

import dev.troupe.core.node.NodeContext;
import dev.troupe.node.NodeMain;
import dev.troupe.node.Roles;
import dev.troupe.node.Spawner;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node of Troupe's with one role more: it tells again and again what its clocks show. */
public final class ClockNode {

  private ClockNode() {}

  public static void main(String[] args) {
    NodeMain.run(args, Roles.standard().with("clock", (id, config) -> ClockNode::start));
  }

  private static void start(NodeContext node, Spawner spawner) {
    spawner.spawn(
        Behaviors.<String>withTimers(
            timers -> {
              timers.startTimerWithFixedDelay("look", Duration.ofMillis(50));
              return Behaviors.receiveMessage(
                  look -> {
                    node.trace()
                        .emit(
                            "clock",
                            "wall-ms",
                            node.wall().now().toEpochMilli(),
                            "monotonic-ms",
                            node.monotonic().nanos() / 1_000_000);
                    return Behaviors.same();
                  });
            }),
        "clock");
  }
}

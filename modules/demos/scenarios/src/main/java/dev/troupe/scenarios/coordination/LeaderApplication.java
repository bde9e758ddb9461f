package dev.troupe.scenarios.coordination;

import com.typesafe.config.Config;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles;
import dev.troupe.node.Spawner;
import dev.troupe.replication.store.HealthFeed;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An application that needs a single leader, which signs ten times per second. */
final class LeaderApplication {

  private static final Duration PACE = Duration.ofMillis(100);

  private enum Next {
    SIGN
  }

  private LeaderApplication() {}

  /** Elects the leader through the coordination service. */
  static void elected(NodeContext node, Spawner spawner) {
    CoordinationService.get(spawner.system())
        .runWhileLocked("boss", held -> signing(node, held.lease()::isValid));
  }

  /** Takes the first node that appears alive as the leader. */
  static Roles.Starter firstAlive(NodeId id, Config config) {
    var before =
        config.getStringList("troupe.heartbeat.nodes").stream()
            .map(NodeId::new)
            .filter(other -> other.compareTo(id) < 0)
            .toList();
    return (node, spawner) -> {
      Set<NodeId> away = new ConcurrentSkipListSet<>(); // shared by two actors
      spawner.spawn(HealthFeed.create(node, away::add, away::remove), "health");
      spawner.spawn(signing(node, () -> away.containsAll(before)), "boss");
    };
  }

  private static Behavior<Next> signing(NodeContext node, BooleanSupplier leads) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Next.SIGN, PACE);
          return signing(node, leads, OptionalLong.empty());
        });
  }

  /**
   * @param since when it became the leader, if it is
   */
  private static Behavior<Next> signing(
      NodeContext node, BooleanSupplier leads, OptionalLong since) {
    return Behaviors.receiveMessage(
        next -> {
          if (!leads.getAsBoolean()) {
            return signing(node, leads, OptionalLong.empty());
          }
          long tenure = since.orElseGet(() -> node.monotonic().nanos());
          node.trace().emit("signed", "since", tenure);
          return signing(node, leads, OptionalLong.of(tenure));
        });
  }
}

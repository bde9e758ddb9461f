package dev.troupe.scenarios.clocks;

import com.typesafe.config.Config;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.clock.ClockSettings;
import dev.troupe.core.clock.HybridClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.Roles.Starter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Nodes that send each other ten requests per second, and reply. The application's messages carry
 * no timestamps.
 */
final class Talk {

  private static final ProtocolKey<Message> KEY = new ProtocolKey<>("talk", Message.class);
  private static final Duration PACE = Duration.ofMillis(100);

  sealed interface Message {}

  /**
   * @param about identifies the request
   */
  record Question(String about) implements Message, Wire {}

  private record Next() implements Message {}

  private Talk() {}

  static Starter hybrid(NodeId id, Config config) {
    var settings = ClockSettings.from(config);
    var others = others(id, config);
    return (node, spawner) ->
        spawner.spawn(
            HybridClock.keeping(
                node,
                settings,
                clock -> talking(node, settings, others, () -> clock.now().packed())),
            "talk");
  }

  static Starter byTheWall(NodeId id, Config config) {
    var settings = ClockSettings.from(config);
    var others = others(id, config);
    return (node, spawner) ->
        spawner.spawn(
            talking(
                node,
                settings,
                others,
                () -> ChronoUnit.MICROS.between(Instant.EPOCH, node.wall().now())),
            "talk");
  }

  private static List<NodeId> others(NodeId id, Config config) {
    return config.getStringList("troupe.heartbeat.nodes").stream()
        .map(NodeId::new)
        .filter(other -> !other.equals(id))
        .toList();
  }

  private static Behavior<Message> talking(
      NodeContext node, ClockSettings settings, List<NodeId> others, LongSupplier now) {
    return Actors.withTimers(
        (context, timers) -> {
          node.discovery().announce(KEY, context.getSelf());
          var peers = node.discovery().peers(KEY);
          timers.startTimerWithFixedDelay(new Next(), PACE);
          long incarnation = node.wall().now().toEpochMilli();
          var asked = new int[1];
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case Next next -> {
                    String about = "%s/%d/%d".formatted(node.id(), incarnation, ++asked[0]);
                    say(node, settings, about, "question", now);
                    peers.tell(others.get(asked[0] % others.size()), new Question(about));
                  }
                  case Question(String about) -> say(node, settings, about, "answer", now);
                }
                return Behaviors.same();
              });
        });
  }

  private static void say(
      NodeContext node, ClockSettings settings, String about, String part, LongSupplier now) {
    long date = now.getAsLong();
    long limit = settings.maxOffset().toMillis();
    node.trace().emit("said", "about", about, "part", part, "date", date, "max-offset-ms", limit);
  }
}

package dev.troupe.scenarios.resilience;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Marks.Colour;
import dev.troupe.harness.recording.Marks.Symbol;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.resilience.Service.Capacity;
import dev.troupe.scenarios.resilience.Service.Others;
import dev.troupe.scenarios.resilience.Users.Wants;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Listener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorSystem;

/** Builds nodes that are services, and the users who call the first one. */
final class Services {

  static final int LONG = 10_000;

  /** A practically unlimited capacity. */
  static final Capacity WIDE = new Capacity(LONG, LONG);

  /** Creates a service's strategy for calling the given services. */
  interface Asking {
    Others of(ActorSystem<?> system, NodeContext node, Config config, List<NodeId> others);
  }

  private Services() {}

  static Job job(String name, Roles roles) {
    return new Job(
            name,
            context ->
                new Listener(context, "called", "alone", "ok", "took")
                    .and("arrived")
                    .and("worked")
                    .withNodes()
                    .staying(Duration.ofSeconds(8)))
        .fewest(2)
        .hosting("service")
        .keepingMembers()
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .running(roles)
        .marks(
            Marks.GENERAL
                .sign("circuit opens", Symbol.DOWN, Colour.ALARM, "circuit-open")
                .sign("circuit closes", Symbol.UP, Colour.HOLLOW, "circuit-closed")
                .line("works on a request", "worked")
                .unlisted("called", "arrived", "circuit-half-open", "retry-given-up"))
        .figures(run -> Map.of("calls", run.history().calls("called").size()));
  }

  /** Each service calls the next. */
  static Roles chain(Wants wants, Capacity capacity, Asking asking) {
    return roles(
        wants,
        capacity,
        asking,
        (nodes, self) -> nodes.subList(self + 1, Math.min(self + 2, nodes.size())));
  }

  /** The first service calls all others. */
  static Roles fan(Wants wants, Asking asking) {
    return roles(
        wants,
        WIDE,
        asking,
        (nodes, self) -> self == 0 ? nodes.subList(1, nodes.size()) : List.of());
  }

  private static Roles roles(
      Wants wants,
      Capacity capacity,
      Asking asking,
      BiFunction<List<NodeId>, Integer, List<NodeId>> next) {
    return Roles.standard()
        .with(
            "service",
            (id, config) -> {
              List<NodeId> nodes =
                  config.getStringList("troupe.heartbeat.nodes").stream().map(NodeId::new).toList();
              int self = nodes.indexOf(id);
              var others = next.apply(nodes, self);
              return (node, spawner) -> {
                var strategy = asking.of(spawner.system(), node, config, others);
                var service =
                    spawner.spawn(Service.create(node, others, strategy, capacity), "service");
                if (self == 0) {
                  spawner.spawn(Users.create(node, wants, service), "users");
                }
              };
            });
  }
}

package dev.troupe.scenarios.clustering;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.scenarios.clustering.Counter.Add;
import dev.troupe.scenarios.clustering.Counter.Added;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** Increments the counters in turn through the local node, without waiting for replies. */
final class Customers {

  private static final Duration PACE = Duration.ofMillis(50);

  private sealed interface Message {}

  private record Next() implements Message {}

  private record Answered(Added answer) implements Message {}

  private Customers() {}

  /**
   * @param names of the entities
   */
  static Behavior<?> create(NodeContext node, List<String> names) {
    return Actors.<Message>withTimers(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(new Next(), PACE);
          var sharding = ClusterSharding.get(context.getSystem());
          var answers = context.messageAdapter(Added.class, Answered::new);
          // Different nodes start with different entities.
          var turn = new int[] {node.random("customers").nextInt(names.size())};
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case Next next -> {
                    String name = names.get(turn[0]++ % names.size());
                    sharding
                        .entityRefFor(Counter.KEY, name)
                        .tell(new Add(node.monotonic().nanos(), answers));
                  }
                  case Answered(Added(String of, long begun, long count)) ->
                      node.trace()
                          .emit(
                              "counted",
                              "of",
                              of,
                              "took",
                              TimeUnit.NANOSECONDS.toMicros(node.monotonic().nanos() - begun),
                              "count",
                              count);
                }
                return Behaviors.same();
              });
        });
  }
}

package dev.troupe.scenarios.clocks;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.clock.BoundedClock;
import dev.troupe.core.clock.ClockSettings;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles.Starter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Makes one timestamped write after another, with a short pause in between. */
final class Writer {

  private static final int LONGEST_REST = 100;

  private Writer() {}

  private sealed interface Message {}

  private record Next() implements Message {}

  /**
   * @param begun on the monotonic clock
   */
  private record Written(Instant date, long begun) implements Message {}

  /** Decides when a write with a given timestamp is acknowledged. */
  private interface Answering {
    CompletionStage<Instant> when(BoundedClock clock, Instant date);
  }

  static Starter waiting(NodeId id, Config config) {
    return starter(config, BoundedClock::passed);
  }

  static Starter atOnce(NodeId id, Config config) {
    return starter(config, (clock, date) -> CompletableFuture.completedFuture(date));
  }

  private static Starter starter(Config config, Answering answering) {
    Duration maxError = ClockSettings.from(config).maxError();
    return (node, spawner) -> spawner.spawn(writing(node, maxError, answering), "writer");
  }

  private static Behavior<Message> writing(
      NodeContext node, Duration maxError, Answering answering) {
    return Actors.withTimers(
        (context, timers) -> {
          var clock = new BoundedClock(context.getSystem(), node, () -> maxError);
          var random = node.random("writer");
          timers.startSingleTimer(new Next(), Duration.ofMillis(LONGEST_REST));
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case Next next -> {
                    long begun = node.monotonic().nanos();
                    Instant date = clock.now().latest();
                    context.pipeToSelf(
                        answering.when(clock, date), (passed, failure) -> new Written(date, begun));
                  }
                  case Written(Instant date, long begun) -> {
                    long took = node.monotonic().nanos() - begun;
                    node.trace()
                        .emit(
                            "written",
                            "took",
                            TimeUnit.NANOSECONDS.toMicros(took),
                            "date",
                            ChronoUnit.MICROS.between(Instant.EPOCH, date));
                    timers.startSingleTimer(
                        new Next(), Duration.ofMillis(random.nextInt(1, LONGEST_REST)));
                  }
                }
                return Behaviors.same();
              });
        });
  }
}

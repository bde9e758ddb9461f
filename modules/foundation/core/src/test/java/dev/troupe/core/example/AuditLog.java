package dev.troupe.core.example;

import static java.time.Duration.ofSeconds;

import dev.troupe.core.clock.BoundedClock;
import dev.troupe.core.clock.ClockSettings;
import dev.troupe.core.clock.HybridClock;
import dev.troupe.core.extension.Troupe;
import dev.troupe.time.hybrid.HybridTime;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Records events with their timestamps. */
final class AuditLog {

  private AuditLog() {}

  static Behavior<String> create(ActorSystem<?> system, Map<HybridTime, String> log) {
    var settings = ClockSettings.from(system.settings().config());
    var node = Troupe.get(system).node();
    var backoff = SupervisorStrategy.restartWithBackoff(ofSeconds(1), ofSeconds(10), 0.2);
    return Behaviors.supervise(HybridClock.keeping(node, settings, clock -> recording(clock, log)))
        .onFailure(backoff);
  }

  static Behavior<String> recording(HybridClock clock, Map<HybridTime, String> log) {
    return Behaviors.receiveMessage(
        event -> {
          log.put(clock.now(), event); // later than all its causes, on any node
          return Behaviors.same();
        });
  }

  static Collection<String> between(
      Instant from, Instant to, NavigableMap<HybridTime, String> log) {
    return log.subMap(HybridTime.first(from), HybridTime.first(to)).values();
  }

  /** Completes when every later operation, on any node, will get a later timestamp. */
  static CompletionStage<Instant> setPrice(
      ActorSystem<?> system, Map<Instant, Integer> prices, int cents) {
    var clock = BoundedClock.of(system, Troupe.get(system).node());
    Instant timestamp = clock.now().latest();
    prices.put(timestamp, cents);
    return clock.passed(timestamp); // Acknowledge the write only after this.
  }
}

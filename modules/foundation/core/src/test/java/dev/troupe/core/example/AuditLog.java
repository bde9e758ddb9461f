package dev.troupe.core.example;

import dev.troupe.core.clock.BoundedClock;
import dev.troupe.core.clock.ClockSettings;
import dev.troupe.core.clock.HybridClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.time.hybrid.HybridTime;
import java.time.Instant;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Records events with their timestamps. */
final class AuditLog {

  private AuditLog() {}

  static Behavior<String> create(
      NodeContext node, ClockSettings settings, NavigableMap<HybridTime, String> log) {
    return HybridClock.keeping(
        node,
        settings,
        clock ->
            Behaviors.receiveMessage(
                happened -> {
                  log.put(clock.now(), happened); // later than all its causes, on any node
                  return Behaviors.same();
                }));
  }

  static Collection<String> between(
      Instant from, Instant to, NavigableMap<HybridTime, String> log) {
    return log.subMap(HybridTime.first(from), HybridTime.first(to)).values();
  }

  /** Completes when every later operation, on any node, will get a later timestamp. */
  static CompletionStage<Instant> write(
      BoundedClock clock, TreeMap<Instant, String> log, String what) {
    Instant date = clock.now().latest();
    log.put(date, what);
    return clock.passed(date);
  }
}

package dev.troupe.core.live;

import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.WallClock;
import dev.troupe.core.trace.Trace;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The {@link NodeContext} of a real node: system clocks, and discovery through the receptionist.
 *
 * @param discovery usually {@link ClusterDiscovery}
 */
public record LiveNode(
    NodeId id, MonotonicClock monotonic, WallClock wall, Discovery discovery, Trace trace)
    implements NodeContext {

  /**
   * Creates the context for a node of the Pekko cluster that this actor system belongs to. In a
   * test with Pekko's {@code ManualTime}, both clocks move only with that time.
   */
  public static LiveNode of(NodeId id, ActorSystem<?> system, Trace trace) {
    var discovery = new ClusterDiscovery(system, id);
    Optional<ManualClock> manual = ManualClock.of(system);
    if (manual.isPresent()) {
      return new LiveNode(id, manual.get(), manual.get(), discovery, trace);
    }
    long start = System.nanoTime();
    return new LiveNode(
        id, () -> System.nanoTime() - start, Clock.systemUTC()::instant, discovery, trace);
  }

  /** Returns a freshly seeded generator, so that two nodes do not choose the same timeouts. */
  @Override
  public RandomGenerator random(String purpose) {
    return new SplittableRandom(new SecureRandom().nextLong());
  }
}

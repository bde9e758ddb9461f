package dev.troupe.races;

import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.WallClock;
import dev.troupe.core.trace.Trace;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A node with stopped clocks and a fixed seed, so that an interleaving can be replayed. */
public record FakeNode(Trace trace) implements NodeContext {

  public static final FakeNode SILENT = new FakeNode(Trace.none());
  public static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final NodeId ID = new NodeId("n1");

  @Override
  public NodeId id() {
    return ID;
  }

  @Override
  public MonotonicClock monotonic() {
    return () -> 0;
  }

  @Override
  public WallClock wall() {
    return () -> NOW;
  }

  @Override
  public RandomGenerator random(String purpose) {
    return new SplittableRandom(1);
  }

  @Override
  public Discovery discovery() {
    throw new UnsupportedOperationException("a fake node has no peers");
  }
}

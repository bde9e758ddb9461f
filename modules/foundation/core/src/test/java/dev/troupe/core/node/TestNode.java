package dev.troupe.core.node;

import dev.troupe.core.live.InProcessNode;
import dev.troupe.core.trace.Trace;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node that records its trace, for the tests of the modules on which the test kit depends. */
public final class TestNode extends InProcessNode {

  /** Where the nodes of one test find each other. */
  public static final class Directory extends Registry {}

  private final List<String> traced = new CopyOnWriteArrayList<>();

  /** A node on real time. */
  public TestNode(String id, Directory directory, long seed) {
    this(id, directory, seed, since(System.nanoTime()));
  }

  /** A node on the given clock. */
  public TestNode(String id, Directory directory, long seed, MonotonicClock monotonic) {
    super(id, directory, seed, monotonic, Instant::now);
  }

  private static MonotonicClock since(long start) {
    return () -> System.nanoTime() - start;
  }

  /** Returns the names of the events traced so far. */
  public List<String> traced() {
    return traced;
  }

  @Override
  public Trace trace() {
    return (what, details) -> traced.add(what);
  }
}

package dev.troupe.core.node;

import dev.troupe.core.trace.Trace;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** A node context that delegates every method that is not overridden. */
@API(status = API.Status.INTERNAL)
public interface Delegated extends NodeContext {

  /** Returns the delegate. */
  NodeContext node();

  @Override
  default NodeId id() {
    return node().id();
  }

  @Override
  default MonotonicClock monotonic() {
    return node().monotonic();
  }

  @Override
  default WallClock wall() {
    return node().wall();
  }

  @Override
  default RandomGenerator random(String purpose) {
    return node().random(purpose);
  }

  @Override
  default Discovery discovery() {
    return node().discovery();
  }

  @Override
  default Trace trace() {
    return node().trace();
  }
}

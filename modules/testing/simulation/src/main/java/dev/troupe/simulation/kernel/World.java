package dev.troupe.simulation.kernel;

import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * The host of everything outside the nodes: the network, the faults and the test. It never stops,
 * and its clock is exact.
 */
@API(status = API.Status.INTERNAL)
public final class World implements Host {

  private final Loop loop;
  private final RandomGenerator ambient;
  private final Label label;

  public World(Loop loop, RandomGenerator ambient) {
    this.loop = loop;
    this.ambient = ambient;
    this.label = loop.label(name());
  }

  @Override
  public String name() {
    return "world";
  }

  @Override
  public Label label() {
    return label;
  }

  @Override
  public boolean alive() {
    return true;
  }

  @Override
  public boolean paused() {
    return false;
  }

  @Override
  public void hold(Task task) {
    throw new IllegalStateException("the world is never paused");
  }

  @Override
  public boolean admits(Task task) {
    return true;
  }

  @Override
  public long monotonicNanos() {
    return loop.nanos();
  }

  @Override
  public long wallMillis() {
    return Loop.EPOCH_MILLIS + loop.nanos() / 1_000_000;
  }

  @Override
  public long toLoopNanos(long nanos) {
    return nanos;
  }

  @Override
  public RandomGenerator ambient() {
    return ambient;
  }
}

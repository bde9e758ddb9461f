package dev.troupe.simulation.guard;

import dev.troupe.simulation.kernel.Loop;
import java.util.Random;

/**
 * Replaces {@code new Random()}. Until it is given a seed, it uses the node's generator inside a
 * step. So it has no state that could outlive a run, wherever it is kept.
 */
public final class NodeRandom extends Random {

  private static final long serialVersionUID = 1;

  private boolean isSeeded;

  public NodeRandom() {
    isSeeded = false; // the constructor of Random calls setSeed
  }

  public NodeRandom(long seed) {
    super(seed);
    isSeeded = true;
  }

  @Override
  public synchronized void setSeed(long seed) {
    super.setSeed(seed);
    isSeeded = true;
  }

  @Override
  protected int next(int bits) {
    Loop loop = isSeeded ? null : Loop.running();
    return loop == null ? super.next(bits) : Ambient.generator(loop).nextInt() >>> (32 - bits);
  }

  /** The inherited method keeps a second value for the next call. */
  @Override
  public synchronized double nextGaussian() {
    Loop loop = isSeeded ? null : Loop.running();
    return loop == null ? super.nextGaussian() : Ambient.generator(loop).nextGaussian();
  }
}

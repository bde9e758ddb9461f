package dev.troupe.simulation.kernel;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Derives named random streams from one seed. A stream depends only on the seed and its name, so
 * using one does not affect the others.
 */
@API(status = API.Status.INTERNAL)
public record Seeds(long seed) {

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  /** Returns other streams for each variant. Variant 0 is the original. */
  public Seeds varied(int variant) {
    return new Seeds(seed + mix(variant));
  }

  /** Returns the stream with this name, from its start. */
  public RandomGenerator stream(String name) {
    return new SplittableRandom(mix(seed * GOLDEN + hash(name)));
  }

  /** 64-bit FNV-1a. Unlike a library's hash code, it will never change. */
  private static long hash(String name) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }

  /** The finalizer of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014). */
  private static long mix(long z) {
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}

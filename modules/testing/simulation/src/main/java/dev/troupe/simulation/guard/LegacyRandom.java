package dev.troupe.simulation.guard;

import static dev.troupe.simulation.guard.Ambient.source;

import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.Type;

/**
 * Replaces calls on {@code ThreadLocalRandom} in classes for Java 6 or older, which cannot use
 * {@link Ambient#onGenerator} because they lack {@code invokedynamic}.
 */
public final class LegacyRandom {

  /** The replaced methods of random generators, by name and descriptor. */
  private static final Set<String> DRAWS =
      Arrays.stream(LegacyRandom.class.getDeclaredMethods())
          .filter(m -> m.getParameterCount() > 0 && m.getParameterTypes()[0] == Random.class)
          .map(m -> m.getName() + Type.getMethodDescriptor(m))
          .collect(Collectors.toUnmodifiableSet());

  private LegacyRandom() {}

  static boolean replaces(String name, String descriptor) {
    return DRAWS.contains(name + CallSites.withReceiver("java/util/Random", descriptor));
  }

  public static int nextInt(Random real) {
    return source(real).nextInt();
  }

  public static int nextInt(Random real, int bound) {
    return source(real).nextInt(bound);
  }

  public static int nextInt(Random real, int from, int bound) {
    return source(real).nextInt(from, bound);
  }

  public static long nextLong(Random real) {
    return source(real).nextLong();
  }

  public static long nextLong(Random real, long bound) {
    return source(real).nextLong(bound);
  }

  public static long nextLong(Random real, long from, long bound) {
    return source(real).nextLong(from, bound);
  }

  public static double nextDouble(Random real) {
    return source(real).nextDouble();
  }

  public static double nextDouble(Random real, double from, double bound) {
    return source(real).nextDouble(from, bound);
  }

  public static double nextDouble(Random real, double bound) {
    return source(real).nextDouble(bound);
  }

  public static float nextFloat(Random real) {
    return source(real).nextFloat();
  }

  public static boolean nextBoolean(Random real) {
    return source(real).nextBoolean();
  }

  public static double nextGaussian(Random real) {
    return source(real).nextGaussian();
  }

  public static void nextBytes(Random real, byte[] bytes) {
    source(real).nextBytes(bytes);
  }
}

package dev.troupe.simulation.guard;

import dev.troupe.simulation.kernel.CallerFrame;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Problem;
import dev.troupe.simulation.kernel.World;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.apache.pekko.util.WallClock;
import scala.concurrent.Await$;
import scala.concurrent.Awaitable;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;

/**
 * The targets of rewritten calls. Inside a step they use the node's clocks, randomness and
 * executor; outside, the system's. Each method has the name and type of the one it replaces.
 */
public final class Ambient {

  private static final Pattern CLOCK =
      Pattern.compile("java\\.time\\..*|.*\\.(nanoTime|currentTimeMillis)");

  private Ambient() {}

  /** Fails the run because application code used the system's time or randomness. */
  public static void refuse(String what) {
    Loop loop = Loop.running();
    if (loop != null && !loop.simulatesAllPackages()) {
      refuseUnsimulated(what);
    } else if (loop != null && loop.clockReads().isPresent() && CLOCK.matcher(what).matches()) {
      CallerFrame.find(Thread.currentThread().getStackTrace())
          .filter(line -> !line.startsWith("dev.troupe."))
          .ifPresent(line -> loop.clockReads().orElseThrow().add(what + ", at " + line));
    }
  }

  /** Fails the run because application code made a call that has no simulated replacement. */
  public static void refuseUnsimulated(String what) {
    Loop loop = Loop.running();
    if (loop != null && !loop.virtualises(caller())) {
      StackTraceElement[] stack = Thread.currentThread().getStackTrace();
      loop.fail(
          what
              + " was called in a step of "
              + loop.host().name()
              + ", at "
              + CallerFrame.of(stack)
              + ": two runs of one seed would differ. Use the clocks and randomness of NodeContext, or list the"
              + " package with virtualise(...)",
          new Throwable("the call was here"));
    }
  }

  /** Fails the run if a node made the call. The test around the nodes may make it. */
  public static void refuseToNodes(String what) {
    Loop loop = Loop.running();
    if (loop != null && !(loop.host() instanceof World)) {
      refuseUnsimulated(what);
    }
  }

  /** A main method may create a thread as a shutdown hook. Starting it is still forbidden. */
  public static void refuseThread(String what) {
    Loop loop = Loop.running();
    if (loop != null && !loop.host().isInMain()) {
      refuseUnsimulated(what);
    }
  }

  private static String caller() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .filter(name -> !name.startsWith("dev.troupe.simulation.guard."))
                    .findFirst()
                    .orElse(""));
  }

  /** Replaces the JVM-wide generator of {@code scala.util.Random}. */
  public static Random self(scala.util.Random chance) {
    return Loop.running() != null && chance == scala.util.Random$.MODULE$
        ? (Random) Loop.running().statics().substitute(chance, NodeRandom::new)
        : chance.self();
  }

  /** Called before code blocks on a future. */
  static void waitFor(CompletableFuture<?> future) {
    Loop loop = Loop.running();
    if (loop != null && !future.isDone()) {
      neverEnds(loop);
    }
  }

  private static void neverEnds(Loop loop) {
    String where = CallerFrame.of(Thread.currentThread().getStackTrace());
    loop.fail(
        "a step of %s waits for a future, at %s: nothing else can run meanwhile, so it would never return. Use pipeToSelf"
            .formatted(loop.host().name(), where),
        new Throwable("the wait was here"));
    throw new Problem("waited for a future in a simulation, at " + where, null);
  }

  /**
   * For libraries that start an actor and wait for it: runs the node's tasks until the result is
   * available.
   */
  public static Object result(Await$ real, Awaitable<?> awaited, Duration limit)
      throws InterruptedException, TimeoutException {
    Loop loop = Loop.running();
    if (loop != null && awaited instanceof Future<?> future) {
      loop.await(future::isCompleted);
      if (!loop.host().alive()) {
        throw new TimeoutException(loop.host().name() + " crashed meanwhile");
      }
      if (!future.isCompleted()) {
        neverEnds(loop);
      }
    }
    return real.result(awaited, limit);
  }

  /** Inside a step, returns a number that is unique within the run. */
  public static int identityHashCode(Object object) {
    Loop loop = Loop.running();
    if (loop == null || object == null) {
      return System.identityHashCode(object);
    }
    return loop.statics().isInitializing() ? generator(loop).nextInt() >>> 1 : loop.number(object);
  }

  public static SecureRandom getInstanceStrong() throws NoSuchAlgorithmException {
    return Loop.running() == null ? SecureRandom.getInstanceStrong() : new NodeSecureRandom();
  }

  public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
    return Loop.running() == null ? SecureRandom.getInstance(algorithm) : new NodeSecureRandom();
  }

  public static long nanoTime() {
    Loop loop = Loop.running();
    if (loop == null) {
      return System.nanoTime();
    }
    return loop.statics().isInitializing() ? 0 : loop.host().monotonicNanos();
  }

  public static long currentTimeMillis() {
    Loop loop = Loop.running();
    if (loop == null) {
      return System.currentTimeMillis();
    }
    return loop.statics().isInitializing() ? Loop.EPOCH_MILLIS : loop.host().wallMillis();
  }

  /** Pekko's always-increasing clock is JVM-wide, so runs would affect each other through it. */
  public static long currentTimeMillis(WallClock clock) {
    Loop loop = Loop.running();
    return loop == null ? clock.currentTimeMillis() : currentTimeMillis();
  }

  /** Counts from 1 in each run, instead of continuing the JVM-wide counter. */
  public static int incrementAndGet(AtomicInteger counter) {
    Loop loop = Loop.running();
    return loop == null ? counter.incrementAndGet() : loop.count(counter) + 1;
  }

  public static long getAndIncrement(AtomicLong counter) {
    Loop loop = Loop.running();
    return loop == null ? counter.getAndIncrement() : loop.count(counter);
  }

  public static int getAndIncrement(AtomicInteger counter) {
    Loop loop = Loop.running();
    return loop == null ? counter.getAndIncrement() : loop.count(counter);
  }

  /** Replaces the JVM-wide counter of Distributed Data's version vectors, in which 0 means none. */
  public static long nextVersion(AtomicLong counter) {
    return getAndIncrement(counter) + (Loop.running() == null ? 0 : 1);
  }

  public static Instant now() {
    return Instant.ofEpochMilli(currentTimeMillis());
  }

  public static Clock systemUTC() {
    InstantSource ofNode = Ambient::now;
    return Loop.running() == null ? Clock.systemUTC() : ofNode.withZone(ZoneOffset.UTC);
  }

  /** A run's time zone is UTC, so that a seed does not depend on the machine. */
  public static Clock systemDefaultZone() {
    return Loop.running() == null ? Clock.systemDefaultZone() : systemUTC();
  }

  public static Clock system(ZoneId zone) {
    return systemUTC().withZone(zone);
  }

  public static UUID randomUUID() {
    Loop loop = Loop.running();
    if (loop == null) {
      return UUID.randomUUID();
    }
    RandomGenerator random = generator(loop);
    long high = random.nextLong() & ~0xF000L | 0x4000L; // version 4
    long low = random.nextLong() & ~(3L << 62) | 1L << 63; // variant 2
    return new UUID(high, low);
  }

  /** Returns the seed for {@code new SplittableRandom()}, or for a subclass of {@link Random}. */
  public static long seed() {
    Loop loop = Loop.running();
    return loop == null ? ThreadLocalRandom.current().nextLong() : generator(loop).nextLong();
  }

  /** Returns the executor for continuations that specify none. */
  public static Executor executor() {
    Loop loop = Loop.running();
    return loop == null ? ForkJoinPool.commonPool() : loop.executor();
  }

  public static double random() {
    return source(ThreadLocalRandom.current()).nextDouble();
  }

  static RandomGenerator generator(Loop loop) {
    RandomGenerator ofInitializer = loop.statics().ofInitializer();
    return ofInitializer == null ? loop.host().ambient() : ofInitializer;
  }

  static RandomGenerator source(RandomGenerator real) {
    Loop loop = Loop.running();
    return loop == null ? real : generator(loop);
  }

  /** Links a call on {@link ThreadLocalRandom} to the same method of the node's generator. */
  public static CallSite onGenerator(MethodHandles.Lookup caller, String name, MethodType type)
      throws ReflectiveOperationException {
    Class<?> generator = RandomGenerator.class;
    var lookup = MethodHandles.lookup();
    var method = lookup.findVirtual(generator, name, type.dropParameterTypes(0, 1));
    var source =
        lookup.findStatic(Ambient.class, "source", MethodType.methodType(generator, generator));
    return new ConstantCallSite(MethodHandles.filterArguments(method, 0, source).asType(type));
  }
}

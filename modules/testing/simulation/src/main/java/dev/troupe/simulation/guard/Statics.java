package dev.troupe.simulation.guard;

import dev.troupe.simulation.kernel.Loop;
import java.lang.ref.WeakReference;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Keeps static fields from carrying state between runs. {@link StaticSites} inserts the calls. */
public final class Statics {

  private static final Map<Class<?>, Supplier<Object>> GENERATORS =
      Map.of(
          Random.class, NodeRandom::new,
          NodeRandom.class, NodeRandom::new,
          SecureRandom.class, NodeSecureRandom::new,
          SplittableRandom.class, () -> new SplittableRandom(Ambient.seed()),
          scala.util.Random.class, () -> new scala.util.Random(new NodeRandom()));

  private static final Map<Number, Counter> COUNTERS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private Statics() {}

  /** Called at the start of every static initializer. */
  public static void initializerBegins() {
    Loop loop = Loop.running();
    if (loop != null) {
      loop.statics().initializerBegins();
    }
  }

  /** Returns the run's substitute for the generator in a static field. */
  public static Object generator(Object shared) {
    Loop loop = Loop.running();
    Supplier<Object> create = shared == null ? null : GENERATORS.get(shared.getClass());
    return loop == null || create == null || loop.statics().isInitializing()
        ? shared
        : loop.statics().substitute(shared, create);
  }

  /** Called before application code uses the atomic counter in a static field of this class. */
  public static void counter(Number value, String owner) {
    Loop loop = Loop.running();
    Counter counter =
        value != null && loop != null && loop.virtualises(owner)
            ? COUNTERS.computeIfAbsent(value, Counter::new)
            : COUNTERS.get(value);
    if (counter != null) {
      counter.usedBy(loop, value);
    }
  }

  /** Resets a counter for each run, until the test itself or two concurrent runs use it. */
  private static final class Counter {
    private final long initial;
    private WeakReference<Loop> latest = new WeakReference<>(null);
    private boolean isShared;

    private Counter(Number value) {
      initial = value.longValue();
    }

    private synchronized void usedBy(Loop run, Number value) {
      Loop previous = latest.get();
      isShared |=
          run == null
              || previous != null && previous.thread() != run.thread() && !previous.isOver();
      if (!isShared && previous != run) {
        latest = new WeakReference<>(run);
        if (value instanceof AtomicLong wide) {
          wide.set(initial);
        } else {
          ((AtomicInteger) value).set((int) initial);
        }
      }
    }
  }
}

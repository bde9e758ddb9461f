package dev.troupe.simulation.kernel;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** What one run has instead of the JVM's static state. */
@API(status = API.Status.INTERNAL)
public final class RunStatics {

  // Neither map is iterated.
  private final Map<Object, Object> substitutes = new IdentityHashMap<>();
  private final Map<String, RandomGenerator> byClass = new HashMap<>();
  private boolean mayBeInitializing; // avoids a stack trace for every reading of a clock

  /** Returns this run's substitute for an object that all runs share. */
  public Object substitute(Object shared, Supplier<Object> create) {
    return substitutes.computeIfAbsent(shared, first -> create.get());
  }

  /** Records that a static initializer begins in a step. */
  public void initializerBegins() {
    mayBeInitializing = true;
  }

  /**
   * Returns the generator of the static initializer that is running, or {@code null} if none is. It
   * depends only on the class, because only one run of a JVM executes the initializer.
   */
  public RandomGenerator ofInitializer() {
    if (!mayBeInitializing) {
      return null;
    }
    var type =
        CallerFrame.ofStep(new Throwable().getStackTrace())
            .filter(frame -> frame.getMethodName().equals("<clinit>"))
            .map(StackTraceElement::getClassName)
            .findFirst();
    mayBeInitializing = type.isPresent();
    return type.map(name -> byClass.computeIfAbsent(name, new Seeds(0)::stream)).orElse(null);
  }

  public boolean isInitializing() {
    return ofInitializer() != null;
  }
}

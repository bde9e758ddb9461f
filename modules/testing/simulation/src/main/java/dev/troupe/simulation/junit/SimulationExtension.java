package dev.troupe.simulation.junit;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.simulation.Coverage;
import dev.troupe.simulation.Sweep;
import dev.troupe.simulation.guard.Guard;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Replaces JUnit's single invocation of a {@link SimulationTest} method by one per seed. */
final class SimulationExtension implements ParameterResolver, InvocationInterceptor {

  private static final String SEEDS = "troupe.seeds";
  private static final String FIRST_SEED = "troupe.first-seed";
  private static final String MAX_SEEDS = "troupe.max-seeds";
  private static final String TIME_BUDGET = "troupe.time-budget";
  private static final int MAX_SEEDS_IN_TIME_BUDGET = 100_000;

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getDeclaringExecutable().isAnnotationPresent(SimulationTest.class)
        && parameter.getParameter().getType() == long.class;
  }

  /** Returns a placeholder for the invocation that is skipped. */
  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return 0L;
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> once, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
    once.skip();
    Guard.install(); // early, because a method that is running when it is rewritten loses its line
    // numbers
    Class<?> tests = call.getTargetClass();
    Method method = call.getExecutable();
    check(tests, method);
    SimulationTest asked = method.getAnnotation(SimulationTest.class);
    Coverage coverage =
        sweep(asked, context)
            .replayedBy(seed -> replay(tests, method, seed))
            .explainedIn(Path.of("target", "simulation", name(tests) + "." + method.getName()))
            .run(
                seed ->
                    ReflectionSupport.invokeMethod(
                        method, ReflectionSupport.newInstance(tests), seed));
    for (String name : asked.mustReach()) {
      context.publishReportEntry(
          name, "reached in %d of %d seeds".formatted(coverage.reachedIn(name), coverage.seeds()));
    }
  }

  private static Sweep sweep(SimulationTest asked, ExtensionContext context) {
    Optional<Duration> budget = timeBudget(context);
    long first = number(context, FIRST_SEED, "seed", 1);
    long count =
        number(
            context,
            SEEDS,
            "number of seeds",
            budget.isPresent() ? MAX_SEEDS_IN_TIME_BUDGET : asked.seeds());
    long run = Math.min(count, number(context, MAX_SEEDS, "number of seeds", count));
    Sweep sweep = Sweep.seeds(first, first + run - 1).also(asked.also());
    if (run == count) {
      sweep = sweep.mustReach(asked.mustReach());
    }
    return budget
        .map(sweep::forAtMost)
        .orElse(context.getConfigurationParameter(SEEDS).isEmpty() ? sweep : sweep.toTheEnd());
  }

  private static long number(
      ExtensionContext context, String property, String meaning, long otherwise) {
    String value = context.getConfigurationParameter(property).orElse(null);
    try {
      return value == null ? otherwise : Long.parseLong(value);
    } catch (NumberFormatException notANumber) {
      throw new ExtensionConfigurationException(
          "-D%s=%s is not a %s: give a whole number, such as 1000"
              .formatted(property, value, meaning),
          notANumber);
    }
  }

  private static Optional<Duration> timeBudget(ExtensionContext context) {
    String value = context.getConfigurationParameter(TIME_BUDGET).orElse(null);
    try {
      return Optional.ofNullable(value)
          .map(text -> ConfigFactory.parseString("time = " + text).getDuration("time"));
    } catch (ConfigException notADuration) {
      throw new ExtensionConfigurationException(
          "-D%s=%s is not a duration: give one such as 90s or 10m".formatted(TIME_BUDGET, value),
          notADuration);
    }
  }

  private static void check(Class<?> tests, Method method) {
    if (!Arrays.equals(method.getParameterTypes(), new Class<?>[] {long.class})) {
      throw new ExtensionConfigurationException(
          method + " must have one parameter, the seed: a long");
    }
    if (Arrays.stream(tests.getDeclaredConstructors()).allMatch(c -> c.getParameterCount() > 0)) {
      throw new ExtensionConfigurationException(
          tests + " needs a constructor without parameters: each seed gets an instance of its own");
    }
    refuse(tests, BeforeEach.class);
    refuse(tests, AfterEach.class);
  }

  private static void refuse(Class<?> tests, Class<? extends Annotation> annotation) {
    if (!AnnotationSupport.findAnnotatedMethods(tests, annotation, HierarchyTraversalMode.TOP_DOWN)
        .isEmpty()) {
      throw new ExtensionConfigurationException(
          "%s has a @%s method, which would not run for each seed: do it in the test's method"
              .formatted(tests, annotation.getSimpleName()));
    }
  }

  private static String name(Class<?> tests) {
    return tests.getName().substring(tests.getName().lastIndexOf('.') + 1);
  }

  private static String replay(Class<?> tests, Method method, long seed) {
    return """
        Replay: mvn test -Dtest='%s#%s' -Dtroupe.seed=%d -Dsurefire.failIfNoSpecifiedTests=false
        The seed with all its faults, in code: Simulation.seeded(%d)
        Keep it as a regression test: @SimulationTest(also = %d)"""
        .formatted(name(tests), method.getName(), seed, seed, seed);
  }
}

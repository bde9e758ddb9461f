package dev.troupe.simulation.kernel;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Finds the line of application code in a stack trace. */
@API(status = API.Status.INTERNAL)
public final class CallerFrame {

  private static final List<String> LIBRARIES =
      List.of(
          "java.",
          "javax.",
          "jdk.",
          "sun.",
          "scala.",
          "org.apache.pekko.",
          "com.fasterxml.",
          "com.typesafe.config.",
          "dev.troupe.simulation.kernel.",
          "dev.troupe.simulation.guard.",
          "dev.troupe.simulation.pekko.",
          "dev.troupe.simulation.network.",
          "dev.troupe.simulation.disk.",
          "dev.troupe.simulation.database.",
          "dev.troupe.simulation.explain.Recorder",
          "dev.troupe.simulation.Simulat");

  private CallerFrame() {}

  /** Like {@link #find}, but names a library's frame if there is none of the application. */
  public static String of(StackTraceElement[] stack) {
    return find(stack).orElseGet(() -> "a library: " + (stack.length > 2 ? stack[2] : "unknown"));
  }

  /**
   * Returns the innermost frame outside libraries, as {@code class.method(File.java:line)}. The
   * search ends where the step began, since the code that drives the loop is not the caller.
   */
  public static Optional<String> find(StackTraceElement[] stack) {
    return ofStep(stack)
        .filter(frame -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
        .findFirst()
        .map(
            it ->
                "%s.%s(%s:%s)"
                    .formatted(
                        it.getClassName(),
                        it.getMethodName(),
                        it.getFileName(),
                        it.getLineNumber()));
  }

  /** Returns the frames of the innermost step, innermost first. */
  public static Stream<StackTraceElement> ofStep(StackTraceElement[] stack) {
    return Stream.of(stack).takeWhile(frame -> !beginsStep(frame));
  }

  private static boolean beginsStep(StackTraceElement frame) {
    return frame.getClassName().equals(Loop.class.getName()) && frame.getMethodName().equals("as");
  }
}

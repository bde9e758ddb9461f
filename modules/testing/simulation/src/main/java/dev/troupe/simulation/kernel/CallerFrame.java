package dev.troupe.simulation.kernel;

import java.util.List;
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
          "dev.troupe.simulation.kernel.",
          "dev.troupe.simulation.guard.",
          "dev.troupe.simulation.pekko.",
          "dev.troupe.simulation.network.",
          "dev.troupe.simulation.disk.",
          "dev.troupe.simulation.Simulat");

  private CallerFrame() {}

  /** Returns the innermost frame outside libraries, as {@code class.method(File.java:line)}. */
  public static String of(StackTraceElement[] stack) {
    for (StackTraceElement frame : stack) {
      if (LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith)) {
        return frame.getClassName()
            + "."
            + frame.getMethodName()
            + "("
            + frame.getFileName()
            + ":"
            + frame.getLineNumber()
            + ")";
      }
    }
    return "a library: " + (stack.length > 2 ? stack[2] : "unknown");
  }
}

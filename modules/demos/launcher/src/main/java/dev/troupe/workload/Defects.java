package dev.troupe.workload;

import com.typesafe.config.ConfigException;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.harness.world.FailureText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Tells the exceptions of the user's own code from those that a fault causes in a library. */
@API(status = API.Status.INTERNAL)
public final class Defects {
  private static final List<String> PLATFORM = List.of("java.", "javax.", "jdk.", "sun.", "scala.");
  private static final List<String> LIBRARIES =
      List.of(
          "dev.troupe.",
          "org.apache.pekko.",
          "com.fasterxml.",
          "com.typesafe.",
          "org.assertj.",
          "org.junit.");

  /** No failure of a node or the network explains these, wherever they are thrown. */
  private static final List<Class<? extends Throwable>> PROGRAMMING_ERRORS =
      List.of(
          Error.class,
          NullPointerException.class,
          ClassCastException.class,
          IndexOutOfBoundsException.class,
          ArithmeticException.class,
          MatchException.class,
          ConfigException.class,
          Payloads.UnsupportedException.class);

  private Defects() {}

  /** Returns whether a call that fails with this exception shows a mistake in the code. */
  static boolean isDefect(Throwable failure) {
    return PROGRAMMING_ERRORS.stream().anyMatch(it -> it.isInstance(failure))
        || (!statesOutcome(failure) && isThrownByUser(failure));
  }

  /** The user's code may throw or wrap a timeout or one of Troupe's exceptions. */
  static boolean statesOutcome(Throwable failure) {
    return FailureText.causes(failure)
        .anyMatch(it -> it instanceof TroupeException || it instanceof TimeoutException);
  }

  /** Returns whether the user's code has thrown it, directly or in a method of the JDK. */
  private static boolean isThrownByUser(Throwable failure) {
    return frames(failure).findFirst().filter(Defects::isUsers).isPresent();
  }

  /** Returns whether the user's code has thrown it, or has called the library that did. */
  public static boolean hasUsersFrame(Throwable failure) {
    return line(failure).isPresent();
  }

  /** Returns the exception in one line, with the innermost line of the user's code. */
  public static String describe(Throwable failure) {
    Throwable cause = Callbacks.cause(failure);
    String text =
        cause instanceof Payloads.UnsupportedException
            ? String.valueOf(cause.getMessage())
            : FailureText.withRootCause(cause.toString(), cause);
    return text.strip().replaceAll("\\s*\\R\\s*", " ")
        + line(cause).map(", at "::concat).orElse("");
  }

  /** The frames beyond a workload's own are those of the test that runs it. */
  private static Optional<String> line(Throwable failure) {
    return frames(failure)
        .takeWhile(it -> !it.getClassName().startsWith("dev.troupe.simulation.kernel."))
        .filter(Defects::isUsers)
        .findFirst()
        .map(
            it ->
                "%s.%s(%s:%d)"
                    .formatted(
                        it.getClassName(),
                        it.getMethodName(),
                        it.getFileName(),
                        it.getLineNumber()));
  }

  private static Stream<StackTraceElement> frames(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .filter(it -> PLATFORM.stream().noneMatch(it.getClassName()::startsWith));
  }

  private static boolean isUsers(StackTraceElement frame) {
    return LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith);
  }
}

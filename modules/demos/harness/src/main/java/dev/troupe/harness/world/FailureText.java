package dev.troupe.harness.world;

import java.util.Objects;
import java.util.stream.Stream;

/** The words in which both worlds report an exception of the user's code. */
public final class FailureText {
  /** The name of the check that it breaks. */
  public static final String CHECK = "no-exceptions";

  /** The remedy for an actor that a failure of its journal has stopped. */
  public static final String BACKOFF =
      "To survive a journal failure, pass SupervisorStrategy.restartWithBackoff to the constructor of the EventSourcedBehavior, or start a classic actor under a BackoffSupervisor";

  /** A chain of causes may be circular. */
  private static final int MAX_CAUSES = 20;

  private FailureText() {}

  /** Returns the exception and all its causes. */
  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }

  /**
   * Adds the root cause to the description of a failure, unless it has its message. Removes the
   * list of all merged files that precedes the name of a missing setting.
   */
  public static String withRootCause(String text, Throwable failure) {
    Throwable root = causes(failure).toList().getLast();
    boolean isShown =
        failure.getCause() == null || text.contains(String.valueOf(root.getMessage()));
    return (isShown ? text : "%s (caused by %s)".formatted(text, root))
        .replaceAll("merge of .*?: (?=No configuration setting)", "");
  }
}

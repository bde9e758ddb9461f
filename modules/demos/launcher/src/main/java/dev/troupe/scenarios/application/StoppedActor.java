package dev.troupe.scenarios.application;

import dev.troupe.simulation.pekko.StorageStops;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.slf4j.MDC;

/**
 * Finds the actor that an exception has stopped, while Pekko logs that exception. Pekko does so in
 * three places, and each of them determines the actor. Any other log call reports no stop.
 */
final class StoppedActor {
  private static final String PEKKO = "org.apache.pekko.";
  private static final String TYPED = PEKKO + "actor.typed.internal.";

  /** These frames lie between the code that decides to log and this class. */
  private static final List<String> LOGGING =
      List.of(
          StoppedActor.class.getPackageName(),
          "ch.qos.logback.",
          "org.slf4j.",
          TYPED + "AbstractSupervisor");

  private StoppedActor() {}

  static Optional<ActorRef> ofThisLogCall(ActorSystem system, String logger) {
    String caller =
        Stream.of(new Throwable().getStackTrace())
            .map(StackTraceElement::getClassName)
            .filter(it -> LOGGING.stream().noneMatch(it::startsWith))
            .findFirst()
            .orElseThrow();
    if (caller.startsWith(TYPED + "StopSupervisor")) {
      return Optional.of(source(system));
    } else if (caller.startsWith(TYPED + "adapter.ActorAdapter")) {
      return Optional.of(StorageStops.failedChildOf(source(system)));
    }
    // This actor also writes what a classic actor logs about an exception that it has handled.
    boolean isOfClassicParent =
        caller.startsWith(PEKKO + "event.slf4j.")
            && logger.matches(PEKKO + ".*(Strategy|Dispatcher)");
    return isOfClassicParent ? Optional.of(source(system)) : Optional.empty();
  }

  /** A dispatcher's failed task has no actor. */
  private static ActorRef source(ActorSystem system) {
    String path = MDC.get("pekkoSource");
    return path != null && path.startsWith("pekko://")
        ? StorageStops.find(system, path)
        : system.deadLetters();
  }
}

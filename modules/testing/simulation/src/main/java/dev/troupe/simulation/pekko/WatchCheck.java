package dev.troupe.simulation.pekko;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.internal.AbstractSupervisor;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.RestartSupervisor;
import org.apache.pekko.actor.typed.internal.ResumeSupervisor;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;

/**
 * Fails the run when Troupe spawns a child that could stop without anybody noticing. A typed actor
 * stops at its first exception, and its parent is notified only if it watches the child.
 */
final class WatchCheck {

  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
  private static final List<String> BETWEEN_SPAWN_AND_DISPATCHER =
      List.of(
          "org.apache.pekko.actor.",
          "org.apache.pekko.dispatch.",
          "org.apache.pekko.remote.",
          "org.apache.pekko.cluster.ClusterActorRefProvider",
          "scala.",
          "dev.troupe.simulation.pekko.");

  private static final String PART_OF_THE_SIMULATION =
      "dev.troupe.simulation.SimulatedReceptionist";

  /** Pekko does not expose which exceptions a supervisor handles. */
  private static final Field HANDLED_EXCEPTIONS = handledExceptions();

  private WatchCheck() {}

  /** Returns the line of Troupe's own code that is spawning an actor now, if there is one. */
  static Optional<String> spawnSite() {
    return STACK
        .walk(
            frames ->
                frames
                    .takeWhile(frame -> !frame.getMethodName().equals("systemInvoke"))
                    .filter(
                        frame ->
                            BETWEEN_SPAWN_AND_DISPATCHER.stream()
                                .noneMatch(frame.getClassName()::startsWith))
                    .findFirst())
        .filter(WatchCheck::isTroupes)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
  }

  /** Troupe's tests share its packages, but come from other directories and jars. */
  private static boolean isTroupes(StackFrame frame) {
    String name = frame.getClassName();
    if (!name.startsWith("dev.troupe.") || name.startsWith(PART_OF_THE_SIMULATION)) {
      return false;
    }
    var source = frame.getDeclaringClass().getProtectionDomain().getCodeSource();
    String location = source.getLocation().getPath();
    return !location.endsWith("/test-classes/") && !location.endsWith("-tests.jar");
  }

  /** Called after the child's first step, in which it has handled its parent's request to watch. */
  static void verify(Life node, ActorCell child, String spawnSite) {
    if (!child.isTerminated()
        && !child.isTerminating()
        && child.actor() instanceof ActorAdapter<?> typed
        && Behavior.isAlive(typed.currentBehavior())
        && child.org$apache$pekko$actor$dungeon$DeathWatch$$watchedBy().isEmpty()
        && !isSupervised(typed.currentBehavior())) {
      node.loop()
          .fail(
              ("actor %s on %s, spawned at %s, is neither watched nor supervised: an exception would"
                      + " stop it unnoticed. Watch it, or let a supervisor restart it")
                  .formatted(child.self().path().toStringWithoutAddress(), node.name(), spawnSite),
              null);
    }
  }

  private static boolean isSupervised(Behavior<?> behavior) {
    if (!(behavior instanceof InterceptorImpl<?, ?> outer)) {
      return false;
    }
    Object interceptor = outer.interceptor();
    boolean keepsAlive =
        interceptor instanceof RestartSupervisor || interceptor instanceof ResumeSupervisor;
    return keepsAlive && handlesRuntimeExceptions(interceptor)
        || isSupervised(outer.nestedBehavior());
  }

  private static boolean handlesRuntimeExceptions(Object supervisor) {
    try {
      return ((Class<?>) HANDLED_EXCEPTIONS.get(supervisor))
          .isAssignableFrom(RuntimeException.class);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static Field handledExceptions() {
    for (Field field : AbstractSupervisor.class.getDeclaredFields()) {
      if (field.getName().endsWith("throwableClass") && field.trySetAccessible()) {
        return field;
      }
    }
    throw new IllegalStateException(
        "the check CHILDREN_WATCHED does not support this version of Pekko: turn it off");
  }
}

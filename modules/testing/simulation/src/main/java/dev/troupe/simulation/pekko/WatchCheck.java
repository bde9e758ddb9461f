package dev.troupe.simulation.pekko;

import static dev.troupe.simulation.explain.Description.read;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.internal.AbstractSupervisor;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.RestartSupervisor;
import org.apache.pekko.actor.typed.internal.ResumeSupervisor;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.actor.typed.internal.adapter.ActorSystemAdapter;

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

  private static final ClassValue<Boolean> IS_PART_OF_SPAWNING =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return BETWEEN_SPAWN_AND_DISPATCHER.stream().anyMatch(type.getName()::startsWith);
        }
      };

  private static final String PART_OF_THE_SIMULATION =
      "dev.troupe.simulation.SimulatedReceptionist";

  /** Pekko does not expose which exceptions a supervisor handles, or how. */
  private static final Field HANDLED_EXCEPTIONS = field(AbstractSupervisor.class, Class.class);

  private static final Field RESTART_STRATEGY =
      field(RestartSupervisor.class, SupervisorStrategy.RestartOrBackoff.class);

  private WatchCheck() {}

  /** Returns the line of Troupe's own code that is spawning a child now, if there is one. */
  static Optional<String> childSpawnSite() {
    return site(
        frames ->
            frames
                .takeWhile(frame -> !isSystemInvoke(frame))
                .dropWhile(WatchCheck::isPartOfSpawning));
  }

  /**
   * The same for a system actor. Only the direct caller counts: Pekko spawns the actors of its own
   * extensions on the stack of whichever code uses them first.
   */
  static Optional<String> systemSpawnSite() {
    return site(
        frames -> {
          Iterator<StackFrame> stack = frames.iterator();
          for (var frame = stack.next(); isPartOfSpawning(frame); frame = stack.next()) {
            if (isTypedSystemActorOf(frame)) {
              return Stream.of(stack.next());
            }
          }
          return Stream.empty();
        });
  }

  private static Optional<String> site(UnaryOperator<Stream<StackFrame>> fromTheCaller) {
    return STACK
        .walk(frames -> fromTheCaller.apply(frames).findFirst())
        .filter(WatchCheck::isTroupes)
        // Its watcher is a sibling, whose first step may come later.
        .filter(frame -> !frame.getMethodName().equals("spawnEssential"))
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
  }

  private static boolean isPartOfSpawning(StackFrame frame) {
    return IS_PART_OF_SPAWNING.get(frame.getDeclaringClass());
  }

  /** The class comes first, since a frame looks up its method's name in the JVM. */
  private static boolean isSystemInvoke(StackFrame frame) {
    return frame.getDeclaringClass() == ActorCell.class
        && frame.getMethodName().equals("systemInvoke");
  }

  private static boolean isTypedSystemActorOf(StackFrame frame) {
    return frame.getDeclaringClass() == ActorSystemAdapter.class
        && frame.getMethodName().equals("systemActorOf");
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
  static void verify(Incarnation node, ActorCell child, String spawnSite) {
    if (!child.isTerminated()
        && !child.isTerminating()
        && child.actor() instanceof ActorAdapter<?> typed
        && Behavior.isAlive(typed.currentBehavior())
        && child.org$apache$pekko$actor$dungeon$DeathWatch$$watchedBy().isEmpty()
        && !isSupervised(typed.currentBehavior())) {
      node.loop()
          .fail(
              ("actor %s on %s, spawned at %s, is neither watched nor supervised: an exception would"
                      + " stop it unnoticed. Watch it, or let a supervisor restart it without a limit")
                  .formatted(child.self().path().toStringWithoutAddress(), node.name(), spawnSite),
              null);
    }
  }

  private static boolean isSupervised(Behavior<?> behavior) {
    Object supervisor = decidingSupervisor(behavior);
    return supervisor instanceof ResumeSupervisor
        || supervisor instanceof RestartSupervisor
            && ((SupervisorStrategy.RestartOrBackoff) read(RESTART_STRATEGY, supervisor))
                .unlimitedRestarts();
  }

  /** Returns the innermost supervisor that handles runtime exceptions, or {@code null}. */
  private static Object decidingSupervisor(Behavior<?> behavior) {
    Object deciding = null;
    Behavior<?> next = behavior;
    while (next instanceof InterceptorImpl<?, ?> outer) {
      Object interceptor = outer.interceptor();
      if (interceptor instanceof AbstractSupervisor
          && ((Class<?>) read(HANDLED_EXCEPTIONS, interceptor))
              .isAssignableFrom(RuntimeException.class)) {
        deciding = interceptor;
      }
      next = outer.nestedBehavior();
    }
    return deciding;
  }

  private static Field field(Class<?> owner, Class<?> type) {
    for (Field field : owner.getDeclaredFields()) {
      if (field.getType() == type && field.trySetAccessible()) {
        return field;
      }
    }
    throw new IllegalStateException(
        "the check CHILDREN_WATCHED does not support this version of Pekko: turn it off");
  }
}

package dev.troupe.node;

import dev.troupe.core.node.NodeContext;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The guardian actor of a node. It spawns the protocols of the node's roles and stops as soon as
 * one of them does, because a node that only appears to participate is worse than one that is down.
 */
public final class Guardian {

  private Guardian() {}

  /** Is notified that a protocol has stopped, before the guardian stops. */
  @FunctionalInterface
  public interface TerminationListener {
    /**
     * @param cause the failure, or {@code null} if the protocol stopped normally
     */
    void ended(String protocol, Throwable cause);
  }

  /**
   * Creates the guardian.
   *
   * @param node the context for the protocols
   * @param starters spawn the protocols of the node's roles
   * @param listener notified of the first protocol that stops
   */
  public static Behavior<Void> create(
      NodeContext node, List<Roles.Starter> starters, TerminationListener listener) {
    return Behaviors.setup(
        context -> {
          var spawner = new Spawner(context, Map.of());
          try {
            starters.forEach(starter -> starter.start(node, spawner));
          } catch (RuntimeException e) {
            return end(listener, "guardian", e);
          }
          return Behaviors.receive(Void.class)
              .onSignal(
                  ChildFailed.class,
                  failed -> end(listener, failed.getRef().path().name(), failed.cause()))
              .onSignal(
                  Terminated.class, ended -> end(listener, ended.getRef().path().name(), null))
              .build();
        });
  }

  private static Behavior<Void> end(
      TerminationListener listener, String protocol, Throwable cause) {
    listener.ended(protocol, cause);
    return Behaviors.stopped();
  }
}

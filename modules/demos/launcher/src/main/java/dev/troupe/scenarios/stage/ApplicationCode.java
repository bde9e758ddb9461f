package dev.troupe.scenarios.stage;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.UserCode;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Marks the parts of a demo node that stand for a user's own code, so that a script can make them
 * fail in the simulation. On a real JVM the code runs unchanged.
 */
public final class ApplicationCode {

  private ApplicationCode() {}

  /** Runs a callback, subject to {@code callback-throws} and {@code callback-hangs}. */
  public static <T> CompletionStage<T> call(
      NodeContext node, Supplier<CompletionStage<T>> callback) {
    return node instanceof SimulatedNode ? UserCode.of(node).callAsync(callback) : callback.get();
  }

  /** Makes an actor the target of {@code restart-actor}. Use it for one actor per node. */
  public static <T> Behavior<T> supervised(NodeContext node, Behavior<T> behavior) {
    return node instanceof SimulatedNode ? UserCode.of(node).supervised(behavior) : behavior;
  }
}

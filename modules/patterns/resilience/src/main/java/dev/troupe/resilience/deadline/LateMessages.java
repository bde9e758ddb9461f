package dev.troupe.resilience.deadline;

import dev.troupe.core.node.NodeContext;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Drops {@link Timed} messages whose deadline has passed before the actor handles them. */
public final class LateMessages<M> extends BehaviorInterceptor<M, M> {

  private final NodeContext node;

  private LateMessages(NodeContext node, Class<M> protocol) {
    super(protocol);
    this.node = node;
  }

  /** Wraps an actor. Each dropped message is traced as {@code late-dropped}. */
  public static <M> Behavior<M> dropped(NodeContext node, Class<M> protocol, Behavior<M> actor) {
    return Behaviors.intercept(() -> new LateMessages<>(node, protocol), actor);
  }

  /** An older version of a message may have no deadline. It is never late. */
  private static boolean isLate(Deadline deadline) {
    return deadline != null && deadline.hasPassed();
  }

  @Override
  public Behavior<M> aroundReceive(
      TypedActorContext<M> context, M message, ReceiveTarget<M> target) {
    if (message instanceof Timed timed && isLate(timed.deadline())) {
      node.trace().emit("late-dropped", "message", message.getClass().getSimpleName());
      return Behaviors.same();
    }
    return target.apply(context, message);
  }
}

package dev.troupe.core.idempotent;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.WallClock;
import dev.troupe.core.retention.PersistentActor;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apiguardian.api.API;

/**
 * Wraps an actor so that each {@link Keyed} command is executed at most once, and duplicates get
 * the cached reply. Other commands pass through.
 *
 * <p>A duplicate that arrives while the first request is in flight waits for its response. A
 * rejection by the actor is cached like any other response. If a command describes its payload in
 * {@code content()}, a different command with the same key is rejected.
 */
public final class IdempotentReceiver {

  private IdempotentReceiver() {}

  /**
   * Wraps an event-sourced actor, which may already have a journal. A {@code thenReply} to the
   * command's {@code replyTo} is persisted in the same write as the events. Any later reply gets a
   * write of its own before it is sent.
   *
   * <p>A reply by {@code Effect().unhandled().thenReply(...)} is not cached, so a retry is
   * executed. Use that to reject a command temporarily.
   *
   * @param receiver if it has mutable fields, create it inside {@code Behaviors.setup}
   * @param clock the node's wall clock; {@code Instant::now} will do outside a simulation
   * @param settings the window must be longer than any client retries
   */
  public static <C, E, S> Behavior<C> around(
      EventSourcedBehavior<C, E, S> receiver, WallClock clock, SessionSettings settings) {
    return Behaviors.setup(
        context -> new ReceiverActor<>(receiver, context, clock, settings, false));
  }

  /**
   * Wraps an actor that follows the rules of {@code GroupCommit}, so that commands share writes.
   */
  @API(status = API.Status.INTERNAL)
  public static <C, E, S> Behavior<C> withGroupCommit(
      PersistentActor<C, E, S> receiver, WallClock clock, SessionSettings settings) {
    return Behaviors.setup(
        context -> new ReceiverActor<>(receiver, context, clock, settings, true));
  }

  /**
   * Wraps any actor. The key is persisted before the actor receives the command, and the reply
   * before the client receives it. After a crash in between the outcome is unknown, and duplicates
   * are rejected as {@link Keyed.Refusal#EXPIRED}.
   *
   * @param id under which keys and replies are persisted
   */
  public static <C> Behavior<C> around(
      PersistenceId id, Behavior<C> receiver, WallClock clock, SessionSettings settings) {
    return Behaviors.setup(
        context -> {
          var child = Actors.spawnWatched(context, receiver, "receiver");
          return around(new Forwarder<>(id, context, child), clock, settings);
        });
  }
}

package dev.troupe.resilience;

import dev.troupe.core.ask.Asks;
import dev.troupe.resilience.deadline.Deadline;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Describes an actor's request-reply protocol, so that a proxy can guard the actor. Callers use the
 * same protocol with the proxy.
 *
 * @param replyTo extracts a request's reply address
 * @param deadline extracts a request's deadline
 * @param passedOn copies a request for forwarding
 * @param otherwise builds the reply to a request that failed, timed out or was rejected
 */
public record Exchange<Q, R>(
    Function<Q, ActorRef<R>> replyTo,
    Function<Q, Deadline> deadline,
    PassedOn<Q, R> passedOn,
    BiFunction<Q, Throwable, R> otherwise) {

  /** Copies a request with another deadline and reply address. */
  @FunctionalInterface
  public interface PassedOn<Q, R> {
    Q with(Q question, Deadline deadline, ActorRef<R> replyTo);
  }

  /** Returns a proxy that forwards every request to the target through the guard. */
  public Behavior<Q> before(ActorRef<Q> target, Guard guard) {
    return before(Targets.one(target), guard);
  }

  /** Returns a router that forwards each request to one of the targets through the guard. */
  public Behavior<Q> before(Targets<ActorRef<Q>> targets, Guard guard) {
    return Behaviors.setup(
        context -> {
          var asks = Asks.get(context.getSystem());
          return Behaviors.receiveMessage(
              question -> {
                forward(question, targets, guard, asks);
                return Behaviors.same();
              });
        });
  }

  private void forward(Q request, Targets<ActorRef<Q>> targets, Guard guard, Asks asks) {
    Guard.Call<R> attempt =
        left ->
            targets.call(
                to -> asks.ask(to, self -> passedOn.with(request, left, self), left.left()));
    guard
        .call(deadline.apply(request), attempt)
        .exceptionally(failure -> otherwise.apply(request, Guard.cause(failure)))
        .thenAccept(reply -> replyTo.apply(request).tell(reply));
  }
}

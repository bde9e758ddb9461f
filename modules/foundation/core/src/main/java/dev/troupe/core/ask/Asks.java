package dev.troupe.core.ask;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.PerSystem;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/** A restart-safe {@code ask} for local and remote actors. Thread-safe. */
public final class Asks implements Extension {

  private static final PerSystem<Asks> INSTANCE = new PerSystem<>(Asks::new);

  /** Sent to the asking actor when no reply arrives in time. */
  private enum Silence {
    TOO_LONG
  }

  private final ActorSystem<?> system;
  private final AtomicLong asked = new AtomicLong();

  private Asks(ActorSystem<?> system) {
    this.system = system;
  }

  /** Returns the instance for this actor system. */
  public static Asks get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /**
   * Sends a request once and returns its reply.
   *
   * @param question creates the request from the reply address
   * @param timeout the timeout
   * @return the first reply. It fails with {@link TimeoutException} if no reply arrives in time or
   *     the actor system terminates, and with the exception of {@code question} if that throws
   */
  public <Q, R> CompletionStage<R> ask(
      ActorRef<Q> target, Function<ActorRef<R>, Q> question, Duration timeout) {
    return ask(target, question, timeout, Props.empty());
  }

  /**
   * Like {@link #ask(ActorRef, Function, Duration)}, but sends and completes on this dispatcher.
   */
  @API(status = API.Status.INTERNAL)
  public <Q, R> CompletionStage<R> ask(
      ActorRef<Q> target, Function<ActorRef<R>, Q> question, Duration timeout, Props dispatcher) {
    var answer = new CompletableFuture<R>();
    try {
      system.systemActorOf(
          Actors.resuming(asking(target, question, timeout, answer)),
          "troupe.ask-" + asked.incrementAndGet(),
          dispatcher);
    } catch (IllegalStateException e) { // the actor system is terminating
      answer.completeExceptionally(
          new TimeoutException("the actor system is shutting down: " + e.getMessage()));
    }
    return answer;
  }

  private static <Q, R> Behavior<Object> asking(
      ActorRef<Q> target,
      Function<ActorRef<R>, Q> question,
      Duration timeout,
      CompletableFuture<R> answer) {
    return Behaviors.setup(
        context -> {
          context.setReceiveTimeout(timeout, Silence.TOO_LONG);
          try {
            target.tell(question.apply(context.getSelf().narrow()));
          } catch (RuntimeException e) {
            answer.completeExceptionally(e);
            return Behaviors.stopped();
          }
          return Behaviors.receive(Object.class)
              .onMessageEquals(Silence.TOO_LONG, Behaviors::stopped)
              .onAnyMessage(reply -> Asks.<R>complete(answer, reply))
              .onSignal(PostStop.class, stop -> giveUp(target, timeout, answer))
              .build();
        });
  }

  @SuppressWarnings("unchecked") // the reply address was handed out as an ActorRef<R>
  private static <R> Behavior<Object> complete(CompletableFuture<R> answer, Object reply) {
    answer.complete((R) reply);
    return Behaviors.stopped();
  }

  private static <R> Behavior<Object> giveUp(
      ActorRef<?> target, Duration timeout, CompletableFuture<R> answer) {
    if (!answer.isDone()) {
      answer.completeExceptionally(
          new TimeoutException("%s did not answer within %s".formatted(target, timeout)));
    }
    return Behaviors.same();
  }
}

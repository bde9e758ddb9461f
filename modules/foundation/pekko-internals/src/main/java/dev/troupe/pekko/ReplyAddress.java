package dev.troupe.pekko;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.PromiseActorRef;
import org.apache.pekko.pattern.PromiseActorRef$;
import org.apache.pekko.util.Timeout;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContext;

/**
 * The address of one reply, without an actor. It is what Pekko's {@code ask} uses, with a name that
 * the caller chooses.
 */
@API(status = API.Status.INTERNAL)
public final class ReplyAddress<R> {
  private final PromiseActorRef promise;

  /**
   * Starts to wait for a reply.
   *
   * @param prefix must differ after a restart, or a late reply could complete an unrelated request
   * @throws IllegalStateException if the actor system has terminated
   */
  public ReplyAddress(ActorSystem<?> system, String prefix, Duration timeout) {
    var provider = ((ExtendedActorSystem) system.classicSystem()).provider();
    this.promise =
        PromiseActorRef$.MODULE$.apply(
            provider,
            Timeout.create(timeout),
            prefix,
            "request",
            prefix,
            null,
            TimeoutException::new);
  }

  public ActorRef<R> ref() {
    return Adapter.toTyped(promise);
  }

  /**
   * Passes on the first reply, or nothing after the timeout. The listener runs on the sender's
   * thread.
   */
  @SuppressWarnings("unchecked") // the address was given out as an ActorRef<R>
  public void onEnd(Consumer<Optional<R>> listener) {
    promise
        .result()
        .future()
        .onComplete(
            it -> {
              listener.accept(it.isSuccess() ? Optional.of((R) it.get()) : Optional.empty());
              return it;
            },
            ExecutionContext.parasitic$.MODULE$);
  }
}

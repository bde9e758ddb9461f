package dev.troupe.consensus.state;

import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Sends requests to this node's clients without an actor for each. A request gets an outcome even
 * if its client or the actor system stops. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class OpenCalls {

  /** How long after a request's timeout its client is taken to have stopped. */
  static final Duration MARGIN = Duration.ofSeconds(5);

  static final String NO_ANSWER = "this node did not answer in time";

  private static final PerSystem<OpenCalls> INSTANCE = new PerSystem<>(OpenCalls::new);

  private final ActorSystem<?> system;
  private final AtomicLong numbers = new AtomicLong();

  /** What ends each open call. */
  private final Map<Long, Runnable> open = new ConcurrentSkipListMap<>();

  private OpenCalls(ActorSystem<?> system) {
    this.system = system;
    system
        .getWhenTerminated()
        .whenComplete((done, failure) -> open.values().forEach(Runnable::run));
  }

  public static OpenCalls of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Returns a stage that never fails, and that completes on the executor. */
  public <R> CompletionStage<Outcome<R>> ask(
      ActorRef<StateClient.Message> client, Ask<R> request, Duration timeout, Executor executor) {
    return send(client::tell, request, timeout, executor, executor);
  }

  /**
   * Like {@link #ask}, for a client that is reached another way, such as through its {@link Inbox}.
   *
   * @param ifNotDone replaces the executor for {@link Outcome.NotDone}
   */
  public <R> CompletionStage<Outcome<R>> send(
      Consumer<StateClient.Call<R>> client,
      Ask<R> request,
      Duration timeout,
      Executor executor,
      Executor ifNotDone) {
    var outcome = new CompletableFuture<Outcome<R>>();
    long number = numbers.incrementAndGet();
    Runnable giveUp =
        () -> {
          open.remove(number);
          outcome.complete(new Outcome.Unknown<>(NO_ANSWER));
        };
    open.put(number, giveUp);
    Cancellable timer;
    try {
      timer = OwnThreads.schedule(system, timeout.plus(MARGIN), () -> executor.execute(giveUp));
    } catch (IllegalStateException terminated) {
      giveUp.run();
      return outcome;
    }
    client.accept(
        new StateClient.Call<>(
            request,
            timeout,
            reply ->
                (reply instanceof Outcome.NotDone ? ifNotDone : executor)
                    .execute(
                        () -> {
                          timer.cancel();
                          open.remove(number);
                          outcome.complete(reply);
                        })));
    return outcome;
  }
}

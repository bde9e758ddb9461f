package dev.troupe.resilience.retry;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Protects an actor from poison messages. The actor is restarted after each failure. A request that
 * has made it fail too often is diverted when it arrives again, so that other requests are served.
 *
 * <p>The counts are in memory and do not survive a restart of the node. For durable counts use a
 * job queue of {@code troupe-coordination}.
 */
public final class SetAside<M> extends BehaviorInterceptor<M, M> {

  /** The number of failing requests that are remembered; the oldest is evicted. */
  private static final int REMEMBERED = 1000;

  private static final Duration FIRST = Duration.ofMillis(10);
  private static final Duration MAX = Duration.ofSeconds(1);

  /** The number of failures per request. It survives restarts of the actor. */
  private final Map<Object, Integer> crashes;

  private final int max;
  private final Function<M, Optional<Object>> key;
  private final Consumer<M> aside;

  private SetAside(
      Class<M> protocol,
      Map<Object, Integer> crashes,
      int max,
      Function<M, Optional<Object>> key,
      Consumer<M> aside) {
    super(protocol);
    this.crashes = crashes;
    this.max = max;
    this.key = key;
    this.aside = aside;
  }

  /**
   * Wraps an actor in this protection and in a supervisor.
   *
   * @param crashes how many failures one request may cause
   * @param key identifies a request across its retries; empty for other messages
   * @param aside receives each diverted request, to reply to it or to store it
   */
  public static <M> Behavior<M> after(
      int crashes,
      Class<M> protocol,
      Function<M, Optional<Object>> key,
      Consumer<M> aside,
      Behavior<M> actor) {
    return Behaviors.setup(
        context -> {
          Map<Object, Integer> known = new LinkedHashMap<>();
          var guarded =
              Behaviors.intercept(
                  () -> new SetAside<>(protocol, known, crashes, key, aside), actor);
          return Behaviors.supervise(guarded)
              .onFailure(SupervisorStrategy.restartWithBackoff(FIRST, MAX, 0));
        });
  }

  @Override
  public Behavior<M> aroundReceive(
      TypedActorContext<M> context, M message, ReceiveTarget<M> target) {
    Optional<Object> request = key.apply(message);
    if (request.map(crashes::get).filter(times -> times >= max).isPresent()) {
      aside.accept(message);
      return Behaviors.same();
    }
    try {
      return target.apply(context, message);
    } catch (Throwable e) { // A handler may throw checked exceptions too.
      request.ifPresent(this::crashed);
      throw e;
    }
  }

  private void crashed(Object request) {
    int times = crashes.getOrDefault(request, 0) + 1;
    crashes.remove(request);
    crashes.put(request, times); // The most recent is last.
    if (crashes.size() > REMEMBERED) {
      crashes.remove(crashes.keySet().iterator().next());
    }
  }
}

package dev.troupe.transactions.typedsaga;

import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.transactions.calls.CallSettings;
import dev.troupe.transactions.saga.Participant.Perform;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * How the pure functions of a participant are called: one at a time and in order, except that the
 * others overtake one that blocks. Thread-safe.
 */
final class ParticipantCalls {
  static final Duration OVERTAKEN_AFTER = Duration.ofMillis(50);
  private static final int MAX_STRAGGLERS = 2_000;

  private final ActorSystem<?> system;
  private final String name;
  private final Duration timeout;
  private final Runner routing;
  private final Set<String> beingRouted = new ConcurrentSkipListSet<>();

  ParticipantCalls(ActorSystem<?> system, String name) {
    this.system = system;
    this.name = name;
    this.timeout = CallSettings.from(system.settings().config()).timeout();
    this.routing = serialRunner(OVERTAKEN_AFTER);
  }

  Runner serialRunner(Duration overtakenAfter) {
    return new Runner(
        system, "participant", name, new CallLimit(1, MAX_STRAGGLERS, overtakenAfter));
  }

  /** A request does not say which attempt it is. */
  Attempt attempt(Perform request) {
    return new Attempt(request.saga() + "/" + request.step(), request.what(), 1, timeout);
  }

  /** Returns what a request has in common with its retries. It begins with the saga. */
  static String id(Perform request) {
    return request.saga() + "/" + request.key() + "/" + request.what();
  }

  /** Runs the code that routes a request, unless it is still running for an earlier attempt. */
  void route(Perform request, Runnable code, Consumer<Throwable> onFailure) {
    if (beingRouted.add(id(request))) {
      Callable<Done> call =
          () -> {
            code.run();
            return Done.done();
          };
      routing
          .call(attempt(request), call)
          .result()
          .whenComplete(
              (done, failure) -> {
                beingRouted.remove(id(request));
                if (failure != null) {
                  onFailure.accept(failure);
                }
              });
    }
  }
}

package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.example.market.Downstream.Site;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.resilience.Resilience;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Calls a service through the resilience guards, and others within rate limits. */
final class Quotes extends Part<Quotes.Limiters> {
  private static final int TIGHT_LIMIT = 8;

  /** The traffic stays far below the generous limit, and exceeds the tight one. */
  record Limiters(RateLimiter generous, RateLimiter tight) {}

  private final Calls guarded = new Calls(run, "guarded call");
  private final Calls limited = new Calls(run, "rate limiter");
  private final Set<Long> quoted = new TreeSet<>();
  private final List<Long> admitted = new ArrayList<>();
  private final Deque<Duration> permits = new ArrayDeque<>();

  Quotes(Run run) {
    super(run, "rate limits");
  }

  @Override
  Limiters start(Instance node) {
    Resilience.get(node.system()).dependency("carrier"); // validates its settings
    return new Limiters(
        node.coordination().rateLimiter("generous", 200),
        node.coordination().rateLimiter("tight", TIGHT_LIMIT));
  }

  @Override
  void request(Instance node, Limiters limiters, long id) {
    guarded.track(
        node,
        id,
        Resilience.get(node.system())
            .call(
                "carrier",
                ofSeconds(5),
                deadline ->
                    run.downstream.call(
                        node, Site.GUARDED_CALL, id, ofMillis(20), () -> quoted.add(id))));
    limited.track(node, id, limiters.generous.call(() -> completedStage(admitted.add(id))));
    limiters.tight.acquire().thenAccept(this::count);
    for (int i = 0; i < 3 * TIGHT_LIMIT; i++) {
      count(limiters.tight.tryAcquire());
    }
  }

  /** In one second, a node can also use what it has saved: one second's share, or one permit. */
  private void count(boolean isPermitted) {
    if (isPermitted) {
      permits.add(run.sim.time());
      permits.removeIf(time -> run.sim.time().minus(time).toSeconds() >= 1);
      require(
          Promise.LIMIT_IS_KEPT,
          permits.size() <= 2 * TIGHT_LIMIT + run.sim.nodes().size(),
          "%d permits in one second",
          permits.size());
    }
  }

  @Override
  void audit() {
    guarded.compareWith(quoted);
    run.await(
        Promise.REQUESTS_TAKE_EFFECT,
        name,
        () ->
            ask(it -> it.generous.acquire()) && ask(it -> completedStage(it.generous.tryAcquire()))
                ? List.of()
                : List.of("no permit without any load"));
    limited.compareWith(admitted);
  }
}

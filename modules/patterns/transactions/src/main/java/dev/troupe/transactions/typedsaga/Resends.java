package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Resends a node's unanswered requests to one name, with one timer and at a limited rate. An
 * overloaded actor is slow to reply, and a duplicate of every request in every second would leave
 * it no time for anything else. Thread-safe.
 *
 * <p>Each reply to a resent request allows another resend, so the rate rises once a failover has
 * ended.
 */
final class Resends {
  private static final PerSystem<Map<String, Resends>> BY_TARGET =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  private static final Duration TICK = Duration.ofMillis(100);
  private static final int PER_TICK = 20;
  private static final int MAX_BURST = 500;
  private static final int MAX_COUNTED = 30;

  private static final class Pending {
    private final Runnable send;
    private long sentAt;
    private int resends;

    Pending(Runnable send, long now) {
      this.send = send;
      this.sentAt = now;
    }
  }

  private final ActorSystem<?> system;
  private final MonotonicClock clock;
  private final Set<Pending> pending = new LinkedHashSet<>();
  private int budget = MAX_BURST;
  private boolean isTicking;

  private Resends(ActorSystem<?> system) {
    this.system = system;
    this.clock = Troupe.get(system).node().monotonic();
  }

  static Resends to(String target, ActorSystem<?> system) {
    return BY_TARGET.in(system).computeIfAbsent(target, any -> new Resends(system));
  }

  /** Adds a request that was just sent, and returns the action that removes it. */
  synchronized Runnable add(Runnable send) {
    var request = new Pending(send, clock.nanos());
    if (!isTicking) {
      scheduleTick(Resender.INTERVAL);
      isTicking = true;
      budget = MAX_BURST;
    }
    pending.add(request);
    return () -> remove(request);
  }

  private synchronized void remove(Pending request) {
    if (pending.remove(request) && request.resends > 0) {
      budget++;
    }
  }

  private void scheduleTick(Duration delay) {
    try {
      Actors.schedule(system, delay, this::tick);
    } catch (IllegalStateException terminated) {
      pending.clear(); // Their calls fail with the actor system.
    }
  }

  private void tick() {
    takeDue().forEach(it -> it.send.run());
  }

  /**
   * Prefers requests with few resends, because the others mostly await long sagas. None starves.
   */
  private synchronized List<Pending> takeDue() {
    long now = clock.nanos();
    budget = Math.min(MAX_BURST, budget + PER_TICK);
    var due =
        pending.stream()
            .filter(it -> now - it.sentAt >= Resender.INTERVAL.toNanos())
            .sorted(Comparator.comparingDouble(it -> (1.0 + it.resends) / (now - it.sentAt)))
            .limit(budget)
            .toList();
    for (Pending request : due) {
      request.sentAt = now;
      request.resends = Math.min(request.resends + 1, MAX_COUNTED);
    }
    budget -= due.size();
    isTicking = !pending.isEmpty();
    if (isTicking) {
      scheduleTick(TICK);
    }
    return due;
  }
}

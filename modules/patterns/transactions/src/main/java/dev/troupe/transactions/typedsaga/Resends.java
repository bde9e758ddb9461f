package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;

/** Resends the {@link Unanswered} requests to one server, with one timer. Thread-safe. */
final class Resends {
  private static final PerSystem<Map<String, Resends>> BY_TARGET =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());
  private static final Duration TICK = Duration.ofMillis(100);

  private final ActorSystem<?> system;
  private final MonotonicClock clock;
  private final Unanswered<Runnable> unanswered;
  private boolean isTicking;

  private Resends(ActorSystem<?> system, Unanswered.Reply reply) {
    this.system = system;
    this.clock = Troupe.get(system).node().monotonic();
    this.unanswered = new Unanswered<>(reply);
  }

  /** For requests to one shard, which answers them as soon as it can. */
  static Resends ofPrompt(ActorSystem<?> system) {
    return new Resends(system, Unanswered.Reply.PROMPT);
  }

  /** For starts that await their saga's outcome, but are resent as plain starts. */
  static Resends ofRuns(ActorSystem<?> system) {
    return new Resends(system, Unanswered.Reply.HELD_UNTIL_RESENT);
  }

  /** For requests whose reply may await something else, such as the end of a saga. */
  static Resends ofHeld(String target, ActorSystem<?> system) {
    return BY_TARGET
        .in(system)
        .computeIfAbsent(target, any -> new Resends(system, Unanswered.Reply.HELD));
  }

  /** Adds a request that was just sent, by the action that sends it again. */
  synchronized void add(Runnable request) {
    unanswered.add(request, clock.nanos());
    if (!isTicking) {
      scheduleTick(Resender.INTERVAL);
    }
  }

  synchronized void remove(Runnable request, boolean isAnswered) {
    unanswered.remove(request, isAnswered, clock.nanos());
  }

  private void scheduleTick(Duration delay) {
    try {
      Actors.schedule(system, delay, () -> takeDue().forEach(Runnable::run));
      isTicking = true;
    } catch (IllegalStateException terminated) {
      // The calls fail with the actor system.
    }
  }

  private synchronized List<Runnable> takeDue() {
    isTicking = false;
    long now = clock.nanos();
    List<Runnable> due = unanswered.takeDue(now);
    if (!unanswered.isEmpty()) {
      scheduleTick(Duration.ofNanos(Math.max(TICK.toNanos(), unanswered.earliestDue(now) - now)));
    }
    return due;
  }
}

package dev.troupe.core.runner;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.live.ClockSetup;
import dev.troupe.core.live.LiveThreads;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.CallThreads;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** What the runners of one actor system share. Thread-safe. */
final class CallEnvironment {
  static final PerSystem<CallEnvironment> INSTANCE = new PerSystem<>(CallEnvironment::new);

  final CallThreads threads;
  final MonotonicClock clock;
  final Monitoring monitoring;
  final Gauges gauges;
  final Duration abandonAfter;
  final boolean rejectsDroppedStages;
  private final ActorSystem<?> system;
  private final Set<Call<?>> unfinished = new LinkedHashSet<>();
  private boolean isTerminated;

  private CallEnvironment(ActorSystem<?> system) {
    var keys = new Keys(system.settings().config());
    this.system = system;
    CallThreads standard =
        system
            .settings()
            .setup()
            .get(CallThreads.Replacement.class)
            .map(it -> it.threads)
            .orElseGet(() -> new LiveThreads(system.dynamicAccess().classLoader()));
    this.threads =
        asksForVirtualThreads(system.settings().config()) ? standard.virtual() : standard;
    this.clock = ClockSetup.clock(system);
    this.monitoring = Monitoring.get(system);
    this.gauges = new Gauges(monitoring);
    this.rejectsDroppedStages = DroppedStageCheck.rejects(system);
    this.abandonAfter = keys.duration("troupe.calls.abandon-after", Duration.ZERO);
    system.classicSystem().registerOnTermination((Runnable) this::terminate);
  }

  /** No value is rejected, because release 0.6.0 accepted any. */
  private static boolean asksForVirtualThreads(Config config) {
    String key = "troupe.calls.threads";
    return config.hasPath(key) && config.getAnyRef(key).equals("virtual");
  }

  /** Returns false if the actor system has terminated, so that the call must not start. */
  synchronized boolean register(Call<?> call) {
    return !isTerminated && unfinished.add(call);
  }

  synchronized void unregister(Call<?> call) {
    unfinished.remove(call);
  }

  synchronized List<Call<?>> unfinished() {
    return List.copyOf(unfinished);
  }

  /** The JVM may outlive the actor system, whose calls must not go on unobserved. */
  private void terminate() {
    List<Call<?>> calls;
    synchronized (this) {
      isTerminated = true;
      calls = List.copyOf(unfinished);
    }
    calls.forEach(Call::withdraw);
    calls.forEach(Call::interrupt);
  }

  /** A scheduler that is closing runs its tasks early, and rejects new ones. */
  Cancellable schedule(Duration delay, Runnable task) {
    try {
      return OwnThreads.schedule(system, Actors.capped(delay), () -> runUnlessTerminated(task));
    } catch (IllegalStateException closed) {
      return Cancellable.alreadyCancelled();
    }
  }

  private void runUnlessTerminated(Runnable task) {
    synchronized (this) {
      if (isTerminated) {
        return;
      }
    }
    task.run();
  }
}

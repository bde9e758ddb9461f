package dev.troupe.core.live;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Exits the JVM if the shutdown of a failed or downed node stalls. Pekko never gets past a task
 * that blocks its thread, or that fails in a phase with {@code recover = off}.
 */
final class ExitDeadline {

  private static final Duration MINIMUM = Duration.ofSeconds(45);
  private static final Duration USUAL_PHASE = Duration.ofSeconds(5);

  /** For the JVM's shutdown hooks, which may wait for the stalled shutdown. */
  private static final Duration HOOKS = Duration.ofSeconds(10);

  private ExitDeadline() {}

  /**
   * @param failureCode returns 0 for a shutdown that may take any time
   */
  static void start(ActorSystem<?> system, ToIntFunction<CoordinatedShutdown.Reason> failureCode) {
    var shutdown = CoordinatedShutdown.get(system);
    var terminated = new CountDownLatch(1);
    system.classicSystem().registerOnTermination((Runnable) terminated::countDown);
    long seconds = of(system.settings().config()).toSeconds();
    Runnable watch =
        () -> {
          try {
            // A task could not report the start, because a blocking one may precede it.
            while (shutdown.getShutdownReason().isEmpty()) {
              if (terminated.await(1, TimeUnit.SECONDS)) {
                return;
              }
            }
            int code = failureCode.applyAsInt(shutdown.getShutdownReason().orElseThrow());
            if (code != 0 && !terminated.await(seconds, TimeUnit.SECONDS)) {
              exit(system, seconds, code);
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    Thread.ofPlatform().name("troupe-exit-deadline").daemon().start(watch);
  }

  /** Returns 60 s with Pekko's timeouts. Troupe's own phases wait only in a planned shutdown. */
  static Duration of(Config config) {
    Config settings = config.getConfig("pekko.coordinated-shutdown");
    return settings.getObject("phases").keySet().stream()
        .filter(phase -> !phase.startsWith("troupe-"))
        .map(phase -> ConfigUtil.joinPath("phases", phase, "timeout"))
        .map(key -> settings.getDuration(settings.hasPath(key) ? key : "default-phase-timeout"))
        .map(timeout -> timeout.minus(USUAL_PHASE))
        .filter(Duration::isPositive)
        .reduce(MINIMUM, Duration::plus);
  }

  private static void exit(ActorSystem<?> system, long seconds, int code)
      throws InterruptedException {
    system
        .log()
        .error(
            "The shutdown of this failed or downed node has not completed within {} s, so the JVM exits. Look for a task of the coordinated shutdown that blocks or fails",
            seconds);
    Thread.ofPlatform().name("troupe-exit").start(() -> System.exit(code)).join(HOOKS);
    Runtime.getRuntime().halt(code);
  }
}

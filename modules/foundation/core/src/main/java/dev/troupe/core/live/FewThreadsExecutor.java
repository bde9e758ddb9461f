package dev.troupe.core.live;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.apache.pekko.dispatch.ThreadPoolConfig;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContext;

/**
 * Runs on as few threads as its section {@code fork-join-executor} says, because a handoff between
 * threads costs more than most messages do. While tasks wait for long, it adds threads, so that a
 * blocked serializer or a slow disk does not delay heartbeats.
 */
@API(status = API.Status.INTERNAL)
public final class FewThreadsExecutor extends ExecutorServiceConfigurator {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(25);
  private static final int CHECKS_PER_PROBE = 4;
  private static final int MAX_ADDED_THREADS = 64;
  private static final int CHECKS_UNTIL_SHRINKING = 16;

  private final int minThreads;
  private final Scheduler scheduler;

  public FewThreadsExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    Config size = config.getConfig("fork-join-executor");
    this.minThreads =
        ThreadPoolConfig.scaledPoolSize(
            size.getInt("parallelism-min"),
            size.getDouble("parallelism-factor"),
            size.getInt("parallelism-max"));
    this.scheduler = prerequisites.scheduler();
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    return () -> {
      var pool =
          new Pool(
              threads instanceof MonitorableThreadFactory it
                  ? it.withName(it.name() + "-" + id)
                  : threads);
      pool.resize();
      return pool;
    };
  }

  private final class Pool extends ThreadPoolExecutor {
    private volatile boolean isProbeQueued;

    private int checks;
    private long completed = -1;

    Pool(ThreadFactory threads) {
      super(minThreads, minThreads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    }

    private void resize() {
      int size = getCorePoolSize();
      // A leader's lease is too short to wait for the probe when no thread makes progress.
      long before = completed;
      completed = getQueue().isEmpty() ? -1 : getCompletedTaskCount();
      boolean isStalled = completed >= 0 && completed == before;
      boolean probes = ++checks % CHECKS_PER_PROBE == 0;
      if ((isStalled || probes && isProbeQueued)
          && getActiveCount() >= size
          && size < minThreads + MAX_ADDED_THREADS) {
        setMaximumPoolSize(size + 1);
        setCorePoolSize(size + 1);
        checks = 0;
      } else if (checks % CHECKS_UNTIL_SHRINKING == 0 && size > minThreads) {
        // One thread stays free, beside those that may still be blocked.
        int smaller = Math.clamp(getActiveCount() + 1, minThreads, size);
        setCorePoolSize(smaller);
        setMaximumPoolSize(smaller);
      }
      try {
        if (probes && !isProbeQueued && !getQueue().isEmpty()) {
          isProbeQueued = true;
          execute(() -> isProbeQueued = false);
        }
        if (!isShutdown()) {
          scheduler.scheduleOnce(CHECK_INTERVAL, this::resize, ExecutionContext.parasitic$.MODULE$);
        }
      } catch (IllegalStateException | RejectedExecutionException e) {
        // The scheduler or this pool has been shut down.
      }
    }
  }
}

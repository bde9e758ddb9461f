package dev.troupe.core.live;

import com.typesafe.config.Config;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apiguardian.api.API;

/** Adds a thread only when all are busy, which none of Pekko's executors does. */
@API(status = API.Status.INTERNAL)
public final class ElasticExecutor extends ExecutorServiceConfigurator {

  public ElasticExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    return () ->
        Executors.newCachedThreadPool(
            task -> {
              Thread thread = threads.newThread(task);
              thread.setDaemon(true); // A function that hangs must not keep the JVM alive.
              return thread;
            });
  }
}

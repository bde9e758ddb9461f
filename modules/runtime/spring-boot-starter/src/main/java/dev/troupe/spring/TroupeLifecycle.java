package dev.troupe.spring;

import dev.troupe.core.runner.Pause;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.task.TaskExecutor;

/**
 * Holds back sagas, jobs, schedules and outboxes until all beans exist, and while the context is
 * stopped. A context closes in this order:
 *
 * <ol>
 *   <li>The web server and Spring's executors finish what is running.
 *   <li>Troupe drains its calls, which may still use the executors.
 *   <li>The executors are destroyed. Some await their tasks only now, and those may call Troupe.
 *   <li>Troupe terminates.
 *   <li>The other beans, such as a {@code DataSource}, are destroyed.
 * </ol>
 */
final class TroupeLifecycle
    implements SmartLifecycle, DisposableBean, ApplicationListener<ContextClosedEvent> {

  /** Below those of the web server and the executors, and above those of connection factories. */
  private static final int PHASE = DEFAULT_PHASE / 2 - 1;

  private static final String TERMINATION = "troupeTermination";

  private final ActorSystem<Void> system;
  private final ApplicationContext context;
  private final NodeShutdown shutdown;
  private volatile boolean isRunning;
  private volatile boolean isClosing;

  TroupeLifecycle(ActorSystem<Void> system, ApplicationContext context) {
    this.system = system;
    this.context = context;
    this.shutdown = new NodeShutdown(system);
    Pause.of(system).begin(Pause.Reason.STARTUP);
  }

  ActorSystem<Void> system() {
    return system;
  }

  @Override
  public void start() {
    if (shutdown.hasBegun()) {
      throw new IllegalStateException(
          "Troupe's node has left its cluster, and cannot start again. Create a new application context");
    }
    isRunning = true;
    Pause.of(system).end(Pause.Reason.STARTUP);
    Pause.of(system).end(Pause.Reason.STOPPED);
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext().equals(context)) {
      isClosing = true;
    }
  }

  /** The event must arrive before {@link #stop}. */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  /** Blocks, since Spring would give an asynchronous stop less time than a drain may take. */
  @Override
  public void stop() {
    isRunning = false;
    terminateRightAfterExecutors();
    if (isClosing) {
      shutdown.drain();
    } else if (isPauseable()) {
      Pause.of(system).begin(Pause.Reason.STOPPED);
    } else {
      shutdown.terminate();
    }
  }

  /** Spring first destroys the bean that was registered last, and before it its dependents. */
  private void terminateRightAfterExecutors() {
    if (context.getAutowireCapableBeanFactory() instanceof DefaultListableBeanFactory beans) {
      beans.registerDisposableBean(TERMINATION, this);
      List.of(beans.getBeanNamesForType(TaskExecutor.class, false, false))
          .forEach(executor -> beans.registerDependentBean(TERMINATION, executor));
    }
  }

  @Override
  public void destroy() {
    shutdown.terminate();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  /** A paused member would hold back its share of the sagas that other members start. */
  @Override
  public boolean isPauseable() {
    return !system.settings().classicSettings().HasCluster()
        || Cluster.get(system).state().members().size() <= 1;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}

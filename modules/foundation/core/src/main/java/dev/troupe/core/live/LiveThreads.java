package dev.troupe.core.live;

import dev.troupe.core.node.CallThreads;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;

/**
 * Gives each call of the application's code a platform thread of its own. No thread-local value or
 * interrupt reaches a later call, so a thread is reused only if its values can be erased.
 *
 * <p>A virtual thread would be cheaper, but an interrupt closes its socket. A call that times out
 * would then free its permit while the database still runs its statement. So an application gets
 * {@link #virtual} threads only if it asks for them.
 */
@API(status = API.Status.INTERNAL)
public final class LiveThreads implements CallThreads {
  private static final Optional<ThreadLocals> LOCALS = ThreadLocals.ifErasable();
  private static final ThreadFactory FACTORY =
      Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).factory();

  /** An idle thread ends after a second, so this needs no shutdown. */
  private final Executor executor =
      LOCALS.isPresent()
          ? new ThreadPoolExecutor(
              0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), FACTORY)
          : task -> FACTORY.newThread(task).start();

  private final ClassLoader classLoader;

  public LiveThreads(ClassLoader classLoader) {
    this.classLoader = classLoader;
  }

  @Override
  public void start(String name, Runnable body) {
    executor.execute(
        () -> {
          Thread.currentThread().setName(name);
          Thread.currentThread().setContextClassLoader(classLoader);
          body.run();
          LOCALS.ifPresent(ThreadLocals::erase);
        });
  }

  @Override
  public Runnable interrupter() {
    return Thread.currentThread()::interrupt;
  }

  @Override
  public CallThreads virtual() {
    return new VirtualThreads(classLoader);
  }
}

package dev.troupe.core.live;

import dev.troupe.core.node.CallThreads;
import org.apiguardian.api.API;

/**
 * Gives each call of the application's code a new platform thread, so that no thread-local value or
 * interrupt reaches a later call.
 *
 * <p>A virtual thread would be cheaper, but an interrupt closes its socket. A call that times out
 * would then free its permit while the database still runs its statement.
 */
@API(status = API.Status.INTERNAL)
public final class LiveThreads implements CallThreads {
  private final ClassLoader classLoader;

  public LiveThreads(ClassLoader classLoader) {
    this.classLoader = classLoader;
  }

  @Override
  public void start(String name, Runnable body) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name(name)
            .inheritInheritableThreadLocals(false)
            .unstarted(body);
    thread.setContextClassLoader(classLoader);
    thread.start();
  }

  @Override
  public Runnable interrupter() {
    return Thread.currentThread()::interrupt;
  }
}

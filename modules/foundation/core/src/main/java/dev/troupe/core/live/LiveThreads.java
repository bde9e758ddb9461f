package dev.troupe.core.live;

import dev.troupe.core.node.CallThreads;
import org.apiguardian.api.API;

/** Gives each call of the application's code a new thread of the JVM. */
@API(status = API.Status.INTERNAL)
public final class LiveThreads implements CallThreads {
  /**
   * Before this release, a virtual thread that blocks in a synchronized method, as mail clients and
   * some JDBC drivers do, pins its carrier. One such call per core would stop all others.
   */
  private static final int FIRST_JDK_WITHOUT_PINNING = 24;

  private final boolean isVirtual;
  private final ClassLoader classLoader;

  /**
   * @param kind the value of {@code troupe.calls.threads}
   */
  public LiveThreads(String kind, ClassLoader classLoader) {
    this.isVirtual =
        kind.equals("auto")
            ? Runtime.version().feature() >= FIRST_JDK_WITHOUT_PINNING
            : kind.equals("virtual");
    this.classLoader = classLoader;
  }

  @Override
  public void start(String name, Runnable body) {
    Thread.Builder builder = isVirtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    Thread thread =
        builder
            .name(name)
            .inheritInheritableThreadLocals(false)
            .unstarted(isVirtual ? () -> Carriers.watch(body) : body);
    thread.setContextClassLoader(classLoader);
    thread.start();
  }

  @Override
  public Runnable interrupter() {
    return Thread.currentThread()::interrupt;
  }
}

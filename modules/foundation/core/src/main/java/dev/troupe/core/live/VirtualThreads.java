package dev.troupe.core.live;

import dev.troupe.core.node.CallThreads;

/** Gives each call of the application's code a new virtual thread. */
record VirtualThreads(ClassLoader classLoader) implements CallThreads {
  @Override
  public void start(String name, Runnable body) {
    Thread thread =
        Thread.ofVirtual()
            .name(name)
            .inheritInheritableThreadLocals(false)
            .unstarted(() -> Carriers.watch(body));
    thread.setContextClassLoader(classLoader);
    thread.start();
  }

  @Override
  public Runnable interrupter() {
    return Thread.currentThread()::interrupt;
  }
}

package dev.troupe.consensus.extension;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Runs the tasks that arrive together as one task of another executor. They must not throw.
 * Thread-safe.
 */
final class BatchingExecutor implements Executor {
  private final Executor executor;
  private List<Runnable> batch = new ArrayList<>();

  BatchingExecutor(Executor executor) {
    this.executor = executor;
  }

  @Override
  public void execute(Runnable task) {
    if (add(task) == 1) {
      executor.execute(() -> take().forEach(Runnable::run));
    }
  }

  private synchronized int add(Runnable task) {
    batch.add(task);
    return batch.size();
  }

  private synchronized List<Runnable> take() {
    var taken = batch;
    batch = new ArrayList<>();
    return taken;
  }
}

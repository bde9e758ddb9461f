package dev.troupe.benchmarks.barelog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The simplest group commit: one thread appends all pending records, commits once, and notifies
 * their writers.
 */
final class CommitThread implements Contestant.Log {

  private record Waiting(ByteBuffer record, CompletableFuture<Void> durable) {}

  private final Appender log;
  private final BlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();
  private final Thread thread = new Thread(this::run, "commit");

  CommitThread(Appender log) {
    this.log = log;
    thread.start();
  }

  @Override
  public void write(ByteBuffer record) {
    var waiting = new Waiting(record, new CompletableFuture<>());
    queue.add(waiting);
    waiting.durable().join();
  }

  private void run() {
    List<Waiting> batch = new ArrayList<>();
    try {
      while (true) {
        batch.add(queue.take());
        queue.drainTo(batch);
        for (Waiting waiting : batch) {
          log.append(waiting.record());
        }
        log.commit();
        batch.forEach(waiting -> waiting.durable().complete(null));
        batch.clear();
      }
    } catch (InterruptedException closed) {
      // No writer is waiting any more.
    } catch (IOException failure) {
      batch.forEach(waiting -> waiting.durable().completeExceptionally(failure));
    }
  }

  /** Call this after all writers have finished. */
  @Override
  public void close() throws IOException, InterruptedException {
    thread.interrupt();
    thread.join();
    log.close();
  }
}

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
final class CommitThread {

  private record Waiting(ByteBuffer record, CompletableFuture<Void> durable) {}

  private final BlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();

  /**
   * Starts the thread. Close the log after all writers have finished, which also closes the file.
   */
  static Contestant.Log start(Contestant.Write<List<ByteBuffer>> commit, AutoCloseable file) {
    var committer = new CommitThread();
    Thread thread = Thread.ofPlatform().name("commit").start(() -> committer.run(commit));
    return new Contestant.Log(
        committer::write,
        () -> {
          thread.interrupt();
          thread.join();
          file.close();
        });
  }

  private void write(ByteBuffer record) {
    var waiting = new Waiting(record, new CompletableFuture<>());
    queue.add(waiting);
    waiting.durable().join();
  }

  private void run(Contestant.Write<List<ByteBuffer>> commit) {
    List<Waiting> batch = new ArrayList<>();
    try {
      while (true) {
        batch.add(queue.take());
        queue.drainTo(batch);
        commit.write(batch.stream().map(Waiting::record).toList());
        batch.forEach(waiting -> waiting.durable().complete(null));
        batch.clear();
      }
    } catch (InterruptedException closed) {
      // No writer is waiting any more.
    } catch (IOException failure) {
      batch.forEach(waiting -> waiting.durable().completeExceptionally(failure));
    }
  }
}

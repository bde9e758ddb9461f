package dev.troupe.benchmarks.log;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import jdk.jfr.consumer.RecordingStream;

/** Counts all calls of {@code FileChannel.force} in this JVM, using flight recorder events. */
final class FsyncCounter implements AutoCloseable {

  private static final String FORCE = "jdk.FileForce";

  private final AtomicLong count = new AtomicLong();
  private final RecordingStream stream = new RecordingStream();

  /** Starts counting. */
  FsyncCounter() {
    stream.enable(FORCE).withThreshold(Duration.ZERO).withoutStackTrace();
    stream.onEvent(FORCE, event -> count.incrementAndGet());
    stream.startAsync();
  }

  /** Stops counting, and returns the count. */
  long end() {
    stream.stop(); // delivers all pending events
    return count.get();
  }

  @Override
  public void close() {
    stream.close();
  }
}

package dev.troupe.benchmarks.peers.overload;

import dev.troupe.benchmarks.results.Usage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Emulates a container's CPU limit: it pauses a child process that has used its share of 100 ms.
 */
final class CpuQuota implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofMillis(100);
  private static final Duration POLL = Duration.ofMillis(5);

  private final List<Process> shells = new ArrayList<>();

  CpuQuota(List<ProcessHandle> children, double cores) throws IOException {
    for (ProcessHandle child : children) {
      // Java cannot send these signals. The shell resumes the child even if this JVM is killed.
      Process shell =
          new ProcessBuilder(
                  "sh",
                  "-c",
                  "trap '' INT; while read -r signal; do kill -$signal $0; done; kill -CONT $0",
                  Long.toString(child.pid()))
              .start();
      shells.add(shell);
      var signals = new PrintWriter(shell.outputWriter(StandardCharsets.UTF_8), true);
      Thread.ofPlatform()
          .daemon()
          .start(() -> enforce(child, (long) (cores * (double) PERIOD.toNanos()), signals));
    }
  }

  private static void enforce(ProcessHandle child, long nanosPerPeriod, PrintWriter signals) {
    long allowed = 0;
    long nextPeriod = System.nanoTime();
    boolean isPaused = false;
    while (child.isAlive() && !signals.checkError()) {
      long used = Usage.cpu(Stream.of(child)).toNanos();
      if (System.nanoTime() - nextPeriod >= 0) {
        // An overrun is paid back, and unused time is lost.
        allowed = Math.min(allowed, used) + nanosPerPeriod;
        nextPeriod += PERIOD.toNanos();
      }
      if (isPaused != (used >= allowed)) {
        isPaused = !isPaused;
        signals.println(isPaused ? "STOP" : "CONT");
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  @Override
  public void close() throws IOException {
    for (Process shell : shells) {
      shell.getOutputStream().close();
      shell.onExit().join();
    }
  }
}

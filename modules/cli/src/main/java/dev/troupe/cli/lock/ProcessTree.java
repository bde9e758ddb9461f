package dev.troupe.cli.lock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A command with all processes that it has started. Thread-safe.
 *
 * <p>Descendants are tracked by polling. On Linux, orphans that were missed between two polls are
 * found too: they are still in this process group, and have inherited a marker in their
 * environment. Only a daemon that detaches at once escapes.
 */
final class ProcessTree {

  private static final String MARKER = "TROUPE_LOCK_RUN";
  private static final Duration POLL = Duration.ofMillis(50);

  /** Indexes of fields in {@code /proc/PID/stat}, counted from the one after the name. */
  private static final int STATE = 0;

  private static final int PROCESS_GROUP = 2;

  private final Process command;
  private final String marker;
  private final Set<ProcessHandle> known = new LinkedHashSet<>();

  ProcessTree(ProcessBuilder builder) throws IOException {
    String id = UUID.randomUUID().toString();
    // Appended, because a command may itself run under another lock.
    builder.environment().merge(MARKER, id, (outer, own) -> outer + "," + own);
    marker = id;
    command = builder.start();
    known.add(command.toHandle());
  }

  /** Returns the command's exit code, which is known once {@link #awaitExit} has returned true. */
  int exitCode() throws InterruptedException {
    return command.waitFor();
  }

  boolean hasCommandExited() {
    return !command.isAlive();
  }

  /** Waits until no process of the tree runs, and returns false if some still do at the timeout. */
  boolean awaitExit(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      List<ProcessHandle> running = running(hasCommandExited());
      long left = deadline - System.nanoTime();
      if (running.isEmpty() || left <= 0) {
        return running.isEmpty();
      }
      new CountDownLatch(1).await(Math.min(left, POLL.toNanos()), TimeUnit.NANOSECONDS);
    }
  }

  /** Sends SIGTERM to all, SIGKILL after the grace period, and returns when none is left. */
  void terminate(Duration grace) throws InterruptedException {
    running(true).forEach(ProcessHandle::destroy);
    if (!awaitExit(grace)) {
      do {
        running(true).forEach(ProcessHandle::destroyForcibly);
      } while (!awaitExit(POLL));
    }
  }

  private synchronized List<ProcessHandle> running(boolean findOrphans) {
    if (command.isAlive()) {
      command.descendants().forEach(known::add);
    }
    known.removeIf(process -> !isRunning(process));
    if (findOrphans || known.isEmpty()) {
      var group = stat(ProcessHandle.current(), PROCESS_GROUP);
      if (group.isPresent()) {
        ProcessHandle.allProcesses()
            .filter(process -> stat(process, PROCESS_GROUP).equals(group) && isMarked(process))
            .forEach(known::add);
      }
      List.copyOf(known).forEach(process -> process.descendants().forEach(known::add));
      known.removeIf(process -> !isRunning(process));
    }
    return List.copyOf(known);
  }

  /** Java counts a zombie as alive, and in a container nobody may ever reap it. */
  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && !stat(process, STATE).equals(Optional.of("Z"));
  }

  private boolean isMarked(ProcessHandle process) {
    return read(process, "environ").filter(environment -> environment.contains(marker)).isPresent();
  }

  private static Optional<String> stat(ProcessHandle process, int field) {
    return read(process, "stat")
        .filter(line -> line.contains(") "))
        .map(line -> line.substring(line.lastIndexOf(") ") + 2).split(" ")[field]);
  }

  private static Optional<String> read(ProcessHandle process, String file) {
    try {
      Path path = Path.of("/proc", Long.toString(process.pid()), file);
      return Optional.of(Files.readString(path, StandardCharsets.ISO_8859_1));
    } catch (IOException goneOrNotLinux) {
      return Optional.empty();
    }
  }
}

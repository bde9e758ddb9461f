package dev.troupe.harness.cluster;

import dev.troupe.harness.world.WorldException;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;

/**
 * A shell that briefly outlives the launcher. It reads the process ids of the nodes, and kills the
 * remaining ones when its standard input closes, which happens however the launcher dies.
 */
final class Reaper implements AutoCloseable {

  // Exited children are removed from the list, because process ids are reused.
  private static final String SCRIPT =
      """
      trap '' INT TERM HUP
      pids=' '
      while read -r what pid; do
        case $what in
          +) pids="$pids$pid " ;;
          -) pids="${pids%% $pid *} ${pids#* $pid }" ;;
        esac
      done
      for pid in $pids; do kill -KILL "$pid" 2>/dev/null; done
      """;

  private final Process shell;
  private final Writer orders;

  Reaper() {
    try {
      shell =
          new ProcessBuilder("/bin/sh", "-c", SCRIPT)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      throw new WorldException("/bin/sh is needed to kill the nodes if the launcher dies: " + e, e);
    }
    orders = shell.outputWriter(StandardCharsets.US_ASCII);
  }

  void add(long pid) {
    tell("+ " + pid + "\n");
  }

  void remove(long pid) {
    tell("- " + pid + "\n");
  }

  long pid() {
    return shell.pid();
  }

  private synchronized void tell(String order) {
    try {
      orders.write(order);
      orders.flush();
    } catch (IOException e) {
      // The shell has exited; the other two cleanup mechanisms remain.
    }
  }

  /** Kills what is still on its list. */
  @Override
  public synchronized void close() {
    try {
      orders.close();
    } catch (IOException e) {
      // As in tell.
    }
    boolean interrupted = false;
    while (shell.isAlive()) {
      try {
        shell.waitFor(); // onExit needs the common pool, whose threads may wait for this lock
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

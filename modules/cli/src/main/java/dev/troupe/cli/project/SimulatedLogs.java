package dev.troupe.cli.project;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.function.IntSupplier;
import org.slf4j.LoggerFactory;

/** The log lines of all nodes and seeds would hide the verdict. A real node has its own log. */
public final class SimulatedLogs {
  private SimulatedLogs() {}

  /** Turns off the log of this JVM, and returns the action that restores it. */
  static Runnable silence() {
    if (!(LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root)) {
      return () -> {};
    }
    Level before = root.getLevel();
    root.setLevel(Level.OFF);
    return () -> root.setLevel(before);
  }

  /** Runs a command without the log, and returns its exit code. */
  public static int without(IntSupplier command) {
    Runnable restore = silence();
    try {
      return command.getAsInt();
    } finally {
      restore.run();
    }
  }
}

package dev.troupe.node;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.log.wal.CorruptLogException;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one node in the foreground until SIGTERM or Ctrl-C.
 *
 * <p>Exit codes:
 *
 * <ul>
 *   <li>0: it was stopped on request and has left its cluster.
 *   <li>1: an address could not be resolved or bound, the data folder is locked, a protocol or the
 *       disk failed, startup timed out, or the launcher is gone. Check the cause and restart it.
 *   <li>2: a setting is wrong, or the data is corrupt or belongs to another node. Standard error
 *       says which, and what to do. Restarting does not help.
 *   <li>3: it ran out of memory. Raise the heap or lower the limits, and restart it.
 *   <li>255: the cluster downed it. Restart it.
 * </ul>
 *
 * <p>With {@code -Dtroupe.exit-on-stdin-end=true}, the node exits immediately with 1 when its
 * standard input is closed. Until then, it passes each line to its {@link Instrumentation}.
 */
public final class NodeMain {

  private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);

  /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  private NodeMain() {}

  /**
   * Runs a node with the standard roles.
   *
   * @param args the path of the configuration file
   */
  public static void main(String[] args) {
    run(args, Roles.standard());
  }

  /** Runs a node with custom roles, and returns when it is up. */
  public static void run(String[] args, Roles roles) {
    run(args, file -> RoleProgram.of(NodeConfig.load(file), roles, NodeMain::end));
  }

  /** Runs the program that a configuration file describes, and returns when its node is up. */
  public static void run(String[] args, Function<Path, Program> program) {
    if (args.length != 1) {
      refuse("give one argument, the node's configuration file, not " + args.length);
    }
    try {
      Thread.setDefaultUncaughtExceptionHandler(NodeMain::uncaught);
      var instrumentation = Instrumentation.load();
      if (Boolean.getBoolean("troupe.exit-on-stdin-end")) {
        endWithStandardInput(instrumentation::change);
      }
      var node = new Node(program.apply(Path.of(args[0])), instrumentation);
      endOnRequestWithZero(node.system());
      LOG.info("The API is at {}", node.url());
    } catch (SettingsException e) {
      halt(StartFailures.exitCode(e), e.getMessage());
    } catch (Exception e) { // includes Pekko's undeclared checked exceptions, such as a timeout
      LOG.error("The node could not start", e);
      halt(1, "the node could not start: " + e);
    }
  }

  private static void uncaught(Thread thread, Throwable failure) {
    try {
      LOG.error("Uncaught exception in thread {}", thread.getName(), failure);
    } finally {
      if (failure instanceof OutOfMemoryError) {
        Runtime.getRuntime().halt(OUT_OF_MEMORY);
      }
    }
  }

  /**
   * Pekko calls {@code System.exit} after a fatal error. That runs the same shutdown hooks as a
   * signal, but the node must neither take its time to leave nor exit with 0.
   */
  private static void haltAfterFatalError() {
    try {
      for (StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
        if (calls(stack, "exit") && calls(stack, "uncaughtException")) {
          halt(1, "exiting after a fatal error, such as running out of memory; see the log");
        }
      }
    } catch (OutOfMemoryError e) {
      Runtime.getRuntime().halt(OUT_OF_MEMORY);
    }
  }

  private static boolean calls(StackTraceElement[] stack, String method) {
    return Arrays.stream(stack).anyMatch(frame -> frame.getMethodName().equals(method));
  }

  private static void refuse(String message) {
    halt(2, message);
  }

  /** Halts immediately: a protocol that could not persist must not send another message. */
  private static void end(String protocol, Throwable cause) {
    remedy(cause).ifPresent(it -> halt(StartFailures.exitCode(cause), it));
    LOG.error("The {} has stopped, so this node exits", protocol, cause);
    halt(
        1,
        "the %s has stopped, so this node exits: %s"
            .formatted(protocol, cause == null ? "it stopped by itself" : cause));
  }

  /**
   * Returns the remedy if the error has one. Corruption in sealed segments, and settings that
   * conflict with the data, are detected only when the data is read.
   */
  static Optional<String> remedy(Throwable cause) {
    for (Throwable found = cause; found != null; found = found.getCause()) {
      if (found instanceof CorruptLogException || found instanceof SettingsException) {
        return Optional.of(found.getMessage());
      }
    }
    return Optional.empty();
  }

  /** Prints the message to standard error, and ends the JVM at once. */
  public static void halt(int code, String message) {
    try {
      System.err.println("troupe: " + message);
      System.err.flush();
    } finally {
      Runtime.getRuntime().halt(code);
    }
  }

  /**
   * A requested stop is not a failure, so exit with 0 instead of the JVM's 143 (SIGTERM) or 130
   * (Ctrl-C). Those codes remain if the shutdown phases time out.
   */
  private static void endOnRequestWithZero(ActorSystem<?> system) {
    var shutdown = CoordinatedShutdown.get(system);
    Runnable leave =
        () -> {
          haltAfterFatalError();
          // Pekko's own hook does the same; the shutdown runs only once.
          var left = shutdown.runAll(CoordinatedShutdown.jvmExitReason()).toCompletableFuture();
          if (!shutdown
              .getShutdownReason()
              .equals(Optional.of(CoordinatedShutdown.jvmExitReason()))) {
            // The shutdown has another cause, such as downing. It exits the JVM with its own code,
            // and System.exit waits for this hook.
            return;
          }
          left.join();
          if (system.getWhenTerminated().toCompletableFuture().isDone()) {
            Runtime.getRuntime().halt(0);
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(leave, "end-on-request"));
  }

  /** The launcher holds the other end of standard input, so the node exits when it is gone. */
  private static void endWithStandardInput(Consumer<String> onLine) {
    Thread watcher =
        new Thread(
            () -> {
              try {
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(onLine);
              } catch (UncheckedIOException e) {
                // treated as end of input
              } catch (SettingsException e) {
                refuse(e.getMessage());
              }
              halt(1, "standard input was closed, so this node exits");
            },
            "launcher-watch");
    watcher.setDaemon(true);
    watcher.start();
  }
}

package dev.troupe.harness.cluster;

import dev.troupe.harness.world.WorldException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Starts child processes that die with the launcher. All are forked by one thread that lives as
 * long as the spawner, because the kernel ties the parent-death signal to the forking
 * <em>thread</em> (prctl(2)).
 */
public final class Spawner implements AutoCloseable {

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("troupe-spawner").factory());
  private final Reaper reaper = new Reaper();
  private final List<String> prefix;

  public Spawner() {
    // Ctrl-C reaches every process of the terminal, but only the launcher should react. A JVM keeps
    // ignoring a signal that was ignored at its start.
    prefix = new ArrayList<>(List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "node"));
    if (hasSetpriv()) {
      prefix.addAll(List.of("setpriv", "--pdeathsig", "KILL", "--"));
    }
  }

  /** Starts a process whose output is appended to a file; see {@link #start(ProcessBuilder)}. */
  Process start(List<String> command, Path folder, Path output) {
    return start(
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(output.toFile())));
  }

  /**
   * Starts a process.
   *
   * @param builder its command gets a prefix
   * @throws WorldException when it cannot be started
   */
  public Process start(ProcessBuilder builder) {
    List<String> command = builder.command();
    List<String> whole = new ArrayList<>(prefix);
    whole.addAll(command);
    builder.command(whole);
    CompletableFuture<Process> started = new CompletableFuture<>();
    thread.execute(
        () -> {
          try {
            started.complete(builder.start());
          } catch (IOException | RuntimeException e) {
            started.completeExceptionally(e);
          }
        });
    try {
      Process process = started.join();
      reaper.add(process.pid());
      process.onExit().thenAccept(ended -> reaper.remove(ended.pid()));
      return process;
    } catch (CompletionException e) {
      throw new WorldException(
          "A process could not be started (" + command.getFirst() + "): " + e.getCause(),
          e.getCause());
    }
  }

  /** Kills the remaining children. */
  @Override
  public void close() {
    reaper.close();
    thread.shutdown();
  }

  /** Not every system has {@code setpriv}, and not every version supports the option. */
  private static boolean hasSetpriv() {
    try {
      Process probe =
          new ProcessBuilder("setpriv", "--pdeathsig", "KILL", "--", "true")
              .redirectErrorStream(true)
              .redirectOutput(Redirect.DISCARD)
              .start();
      return probe.waitFor() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

package dev.troupe.mutants;

import dev.troupe.harness.cluster.Spawner;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** A JVM with a time limit that runs a killer as Surefire would run its module's tests. */
final class ChildJvm implements AutoCloseable {

  private final Spawner spawner;
  private final Process process;
  private final AtomicBoolean late = new AtomicBoolean();

  /**
   * Builds the command for a JVM in the module's directory. Its standard error goes to the log.
   *
   * @param first class path entries that precede the module's own
   */
  static ProcessBuilder java(
      BuiltModule module, List<Path> first, List<String> mainAndArguments, Path log) {
    var classPath = new ArrayList<>(first);
    classPath.addAll(module.classPath());
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(module.flags());
    command.add("-XX:+EnableDynamicAgentLoading"); // a simulation attaches its agent
    command.add("-Dtroupe.explain=off"); // a killer is meant to fail
    command.add("-cp");
    command.add(
        classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    command.addAll(mainAndArguments);
    return new ProcessBuilder(command)
        .directory(module.folder().toFile())
        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
  }

  /** Starts the JVM, and kills it if it is still running after the limit. */
  static ChildJvm start(ProcessBuilder java, Duration limit) {
    var spawner = new Spawner();
    try {
      return new ChildJvm(spawner, spawner.start(java), limit);
    } catch (RuntimeException e) {
      spawner.close();
      throw e;
    }
  }

  private ChildJvm(Spawner spawner, Process process, Duration limit) {
    this.spawner = spawner;
    this.process = process;
    CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
        .execute(
            () -> {
              if (process.isAlive()) {
                late.set(true);
                close();
              }
            });
  }

  Process process() {
    return process;
  }

  /** Returns whether the JVM was killed at its time limit. */
  boolean wasLate() {
    return late.get();
  }

  /** Kills the JVM and its descendants. */
  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    spawner.close();
  }
}

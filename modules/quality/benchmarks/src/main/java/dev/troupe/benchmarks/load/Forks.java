package dev.troupe.benchmarks.load;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts child JVMs with this JVM's flags and class path, one per measurement. */
public final class Forks {

  private Forks() {}

  /**
   * Runs a JVM, and returns the lines that it printed.
   *
   * @throws IllegalStateException if it fails; its standard error has the cause
   */
  public static List<String> lines(Class<?> main, Object... arguments)
      throws IOException, InterruptedException {
    return lines(List.of(), main, arguments);
  }

  /**
   * Runs a JVM with additional flags.
   *
   * @throws IllegalStateException as above
   */
  public static List<String> lines(List<String> flags, Class<?> main, Object... arguments)
      throws IOException, InterruptedException {
    var process = start(flags, main, arguments);
    List<String> lines;
    try (var output = process.inputReader(StandardCharsets.UTF_8)) {
      lines = output.lines().toList();
    }
    if (process.waitFor() != 0) {
      throw new IllegalStateException(
          "%s %s failed: see above".formatted(main.getSimpleName(), List.of(arguments)));
    }
    return lines;
  }

  /** Starts a JVM without waiting for it. */
  public static Process start(List<String> flags, Class<?> main, Object... arguments)
      throws IOException {
    var command = new ArrayList<String>();
    command.add(ProcessHandle.current().info().command().orElseThrow());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(flags);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
  }
}

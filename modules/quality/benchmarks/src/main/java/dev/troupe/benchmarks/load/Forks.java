package dev.troupe.benchmarks.load;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts child JVMs with this JVM's flags and class path, one per measurement. */
public final class Forks {

  private static final String RESULT = "result ";
  private static final ObjectMapper JSON = new ObjectMapper().registerModule(new JavaTimeModule());

  private Forks() {}

  /** Runs in the child, and sends a result to {@link #results}. */
  public static void report(Object result) throws IOException {
    System.out.println(RESULT + encode(result));
  }

  /** Encodes a record as one line, for another JVM. */
  public static String encode(Object value) throws IOException {
    return JSON.writeValueAsString(value);
  }

  /** Reverses {@link #encode}. */
  public static <T> T decode(String line, Class<T> type) throws IOException {
    return JSON.readValue(line, type);
  }

  /**
   * Runs a JVM, and returns what it has reported. Its other output goes to standard error.
   *
   * @throws IllegalStateException if it fails; its standard error has the cause
   */
  public static <T> List<T> results(Class<T> type, Class<?> main, Object... arguments)
      throws IOException, InterruptedException {
    var process = start(List.of(), main, arguments);
    var results = new ArrayList<T>();
    try (var output = process.inputReader(StandardCharsets.UTF_8)) {
      for (Optional<T> next; (next = next(output, type)).isPresent(); ) {
        results.add(next.get());
      }
    }
    if (process.waitFor() != 0) {
      throw new IllegalStateException(
          "%s %s failed: see above".formatted(main.getSimpleName(), List.of(arguments)));
    }
    return results;
  }

  /** Returns the child's next result, or nothing if it has exited. */
  static <T> Optional<T> next(BufferedReader output, Class<T> type) throws IOException {
    for (String line; (line = output.readLine()) != null; ) {
      if (line.startsWith(RESULT)) {
        return Optional.of(decode(line.substring(RESULT.length()), type));
      }
      System.err.println(line);
    }
    return Optional.empty();
  }

  /** Starts a JVM without waiting for it. The flags may name another class path. */
  public static Process start(List<String> flags, Class<?> main, Object... arguments)
      throws IOException {
    var command = new ArrayList<String>();
    command.add(ProcessHandle.current().info().command().orElseThrow());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(flags);
    command.add(main.getName());
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
  }
}

package dev.troupe.benchmarks.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A child JVM that reads one command per line and replies to each with a number or a record. */
public final class ChildJvm implements AutoCloseable {

  /** The commands that the child executes. */
  public interface Commands {
    Object run(String[] words) throws Exception;
  }

  private final Process process;
  private final PrintWriter commands;

  public ChildJvm(List<String> flags, Class<?> main, Object... arguments) throws IOException {
    process = Forks.start(flags, main, arguments);
    commands = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
  }

  /** Runs in the child, which exits at the end of its input or at the first failure. */
  public static void serve(Commands commands) {
    try (var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String line; (line = in.readLine()) != null; ) {
        Forks.report(commands.run(line.split(" ")));
      }
    } catch (Exception e) {
      e.printStackTrace();
    }
    Runtime.getRuntime().halt(1);
  }

  public void tell(String command) {
    commands.println(command);
  }

  public double answer() throws IOException {
    return answer(Double.class);
  }

  public <T> T answer(Class<T> type) throws IOException {
    return Forks.next(process.inputReader(StandardCharsets.UTF_8), type)
        .orElseThrow(() -> new IOException("JVM %d has ended: see above".formatted(process.pid())));
  }

  public double ask(String command) throws IOException {
    tell(command);
    return answer();
  }

  /**
   * Sends each JVM the command for its index, so that they work in parallel, and returns the
   * replies.
   */
  public static DoubleSummaryStatistics askAll(List<ChildJvm> jvms, IntFunction<String> command)
      throws IOException {
    IntStream.range(0, jvms.size()).forEach(i -> jvms.get(i).tell(command.apply(i)));
    var replies = new DoubleSummaryStatistics();
    for (ChildJvm jvm : jvms) {
      replies.accept(jvm.answer());
    }
    return replies;
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Closes the JVM's input, and waits for its exit. */
  public void finish() throws IOException, InterruptedException {
    commands.close();
    process.getInputStream().transferTo(System.err);
    process.waitFor();
  }

  /** Kills the JVM with SIGKILL, and waits for its exit. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}

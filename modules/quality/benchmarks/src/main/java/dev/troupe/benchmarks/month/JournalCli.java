package dev.troupe.benchmarks.month;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.cli.Troupe;
import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import picocli.CommandLine;

/** Runs {@code troupe journal} in this JVM, and keeps a transcript in {@code operator.log}. */
final class JournalCli {

  /** The output of {@code status --json}, and whether it exited with 0. */
  record Status(JsonNode json, boolean isHealthy) {
    int toleratedFailures() {
      return json.path("tolerated_failures").asInt();
    }
  }

  private record Result(int exitCode, String output) {}

  private final CommandLine troupe = Troupe.commandLine();
  private final Pods pods;
  private final Path token;
  private final Path transcript;

  /** Writes a new token to {@code admin.tokens} in the folder. */
  JournalCli(Pods pods, Path folder) throws IOException {
    this.pods = pods;
    this.token = Files.writeString(folder.resolve("admin.tokens"), UUID.randomUUID().toString());
    this.transcript = folder.resolve("operator.log");
  }

  /** Runs a command against a node, and repeats it only if it says that a retry may succeed. */
  void run(String node, String... words) throws Exception {
    String command = "'journal %s'".formatted(String.join(" ", words));
    Wait.until(
        command + " succeeds",
        () -> {
          Result result = execute(node, words);
          if (result.exitCode() != 0 && !result.output().contains("a retry may succeed")) {
            throw new IllegalStateException(command + " has failed: " + result.output().strip());
          }
          return result.exitCode() == 0;
        });
  }

  /** Polls a node's status until it passes the test. */
  Status await(String node, String what, Predicate<Status> test) throws Exception {
    return Wait.forValue(
        "the status on %s shows %s".formatted(node, what), () -> status(node).filter(test));
  }

  private Optional<Status> status(String node) throws IOException {
    Result result = execute(node, "status", "--json");
    return result.output().startsWith("{")
        ? Optional.of(new Status(Tooling.JSON.readTree(result.output()), result.exitCode() == 0))
        : Optional.empty();
  }

  /** Returns the status as an operator reads it. */
  String statusText(String node) throws IOException {
    return execute(node, "status").output();
  }

  private Result execute(String node, String... words) throws IOException {
    String url = "http://%s:%d".formatted(pods.get(node).address(), Pod.MANAGEMENT_PORT);
    var arguments =
        new ArrayList<>(List.of("journal", "--node", url, "--token-file", token.toString()));
    arguments.addAll(List.of(words));
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    LocalTime start = LocalTime.now();
    int code = Troupe.execute(troupe.setOut(out).setErr(out), arguments.toArray(String[]::new));
    String line =
        "%s %s: journal %s: exit %d: %s%n"
            .formatted(
                start,
                node,
                String.join(" ", words),
                code,
                text.toString().replaceAll("\\s+", " "));
    Files.writeString(transcript, line, CREATE, APPEND);
    return new Result(code, text.toString());
  }
}

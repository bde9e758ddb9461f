package dev.troupe.cli.journal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.NodeClient.Reply;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/** Starts an operation on a node and polls it, so that no request lasts as long as it does. */
final class RemoteOperation {

  private static final long FIRST_DELAY_MILLIS = 20;
  private static final long MAX_DELAY_MILLIS = 2_000;
  private static final int MAX_FAILED_POLLS = 5;

  private final NodeClient node;
  private final String root;
  private final PrintWriter err;
  private final String id = UUID.randomUUID().toString();
  private String progress = "";

  /**
   * @param root the path of the journal's routes
   * @param err gets progress and errors
   */
  RemoteOperation(NodeClient node, String root, PrintWriter err) {
    this.node = node;
    this.root = root;
    this.err = err;
  }

  /** Runs an operation, prints its result, and returns the exit code. */
  static int print(
      CommandSpec spec, NodeClient node, JsonNode request, Function<JsonNode, String> text)
      throws InterruptedException {
    var result =
        new RemoteOperation(node, node.journalPath(), spec.commandLine().getErr()).run(request);
    result.map(text).ifPresent(spec.commandLine().getOut()::print);
    spec.commandLine().getOut().flush();
    return result.isPresent() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  /**
   * Returns the operation's result, or nothing after printing why there is none.
   *
   * @throws UncheckedIOException only if the operation was not started
   */
  Optional<JsonNode> run(JsonNode request) throws InterruptedException {
    // Until this has succeeded, an error means that nothing was done.
    Reply reachable = node.get(root + "/operations");
    if (!reachable.isOk()) {
      return failed(reachable.error());
    }
    try {
      Reply started = node.put(path(), request);
      if (started.status() / 100 == 4) {
        return failed(started.error());
      }
    } catch (UncheckedIOException e) {
      // The request may have arrived. The first poll shows whether it did.
    }
    return await();
  }

  private Optional<JsonNode> await() throws InterruptedException {
    int failures = 0;
    for (long delay = FIRST_DELAY_MILLIS; ; delay = Math.min(2 * delay, MAX_DELAY_MILLIS)) {
      TimeUnit.MILLISECONDS.sleep(delay);
      try {
        Reply reply = node.get(path());
        if (!reply.isOk()) {
          return unknown(reply.error());
        } else if (!reply.body().path("state").asText().equals("running")) {
          return finished(reply.body());
        }
        failures = 0;
        if (delay == MAX_DELAY_MILLIS) {
          showProgress();
        }
      } catch (UncheckedIOException e) {
        if (++failures == MAX_FAILED_POLLS) {
          return unknown(e.getMessage());
        }
      }
    }
  }

  private void showProgress() {
    String now = node.get(root).body().path("resizing").asText("running");
    if (!now.equals(progress)) {
      progress = now;
      err.println("Operation %s: %s".formatted(id, now));
    }
  }

  private Optional<JsonNode> finished(JsonNode operation) {
    String error = operation.path("error").asText();
    return switch (operation.path("state").asText()) {
      case "done" -> Optional.of(operation.path("result"));
      case "rejected" -> failed("rejected, and nothing was done: " + error);
      case "unavailable" -> failed("nothing was done, and a retry may succeed: " + error);
      default -> unknown(error);
    };
  }

  private Optional<JsonNode> unknown(String reason) {
    return failed(
        "the outcome of operation %s is unknown: %s%nCheck 'journal operations' and 'journal status' before you repeat it."
            .formatted(id, reason));
  }

  private Optional<JsonNode> failed(String message) {
    err.println("troupe: " + message);
    return Optional.empty();
  }

  private String path() {
    return root + "/operations/" + id;
  }
}

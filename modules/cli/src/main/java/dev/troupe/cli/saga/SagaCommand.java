package dev.troupe.cli.saga;

import static dev.troupe.cli.remote.NodeClient.encoded;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.RemoteCommands;
import dev.troupe.transactions.saga.SignalIds;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Each subcommand calls one node, which forwards the request to the saga's owner node. */
@Command(
    name = "saga",
    description =
        "Lists, shows, cancels and stops the sagas of a running cluster; repairs parked ones.")
public final class SagaCommand extends RemoteCommands {

  private static final String ID = "ID";

  /** Lists all sagas, or those with one status. */
  @Command(name = "list", description = "Lists them, by their ids.")
  int list(
      @Option(
              names = "--state",
              paramLabel = "STATE",
              description =
                  "only these: running, failing, waiting, compensating, parked, completed, compensated, abandoned")
          String state,
      @Option(names = "--after", paramLabel = ID, description = "those after this one")
          String after,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "100",
              description = "page size, 1 to 100; default ${DEFAULT-VALUE}")
          int limit) {
    String path =
        "/sagas?limit="
            + limit
            + (state == null ? "" : "&state=" + word("--state", state, "[a-z]+"))
            + (after == null ? "" : "&after=" + listed(after));
    return print(node.client().get(path), SagaTable::list);
  }

  /** Shows one saga with its steps. */
  @Command(name = "show", description = "Shows one, step by step, and the commands that apply.")
  int show(@Parameters(paramLabel = ID) String saga) {
    return print(node.client().get("/sagas/" + id(saga)), SagaTable::show);
  }

  @Command(name = "history", description = "Lists the events of one.")
  int history(@Parameters(paramLabel = ID) String saga) {
    return print(node.client().get("/sagas/" + id(saga) + "/history"), SagaTable::history);
  }

  @Command(
      name = "versions",
      description = "Counts the unfinished ones per version, and says if no node can run them.")
  int versions() {
    return print(node.client().get("/sagas/versions"), SagaTable::versions);
  }

  /** Resumes a parked saga. */
  @Command(
      name = "resume",
      aliases = "retry",
      description = "Lets a parked one try again, the way it was going, or all of them.")
  int resume(
      @Parameters(paramLabel = ID, arity = "0..1") Optional<String> saga,
      @Option(names = "--all", description = "in place of an id; skips stopped and settled ones")
          boolean all,
      @Option(names = "--confirm", description = "even if its idempotency keys have expired")
          boolean confirm,
      @Option(names = "--by", paramLabel = "NAME", defaultValue = "${user.name}") String by) {
    if (all == saga.isPresent()) {
      throw new ParameterException(
          spec.subcommands().get("resume"), "give either the id of a saga or --all");
    }
    return saga.map(
            it ->
                operate(
                    it,
                    "resume" + (confirm ? "?confirm=true" : ""),
                    Map.of("by", by),
                    "is resumed"))
        .orElseGet(
            () ->
                print(
                    node.client()
                        .within(NodeClient.CHANGE_TIMEOUT)
                        .post(
                            "/sagas/resume?by=" + encoded(by) + (confirm ? "&confirm=true" : ""),
                            null),
                    it -> "resumed: %s%n".formatted(it.path("resumed"))));
  }

  @Command(name = "signal", description = "Sends one a signal, such as that of a lost webhook.")
  int signal(
      @Parameters(paramLabel = ID) String saga,
      @Parameters(paramLabel = "SIGNAL") String signal,
      @Parameters(paramLabel = "JSON", description = "its value") String value,
      @Option(
              names = "--id",
              paramLabel = "TEXT",
              description =
                  "by which the saga recognizes a duplicate, such as the id of the payment; default a new one")
          Optional<String> given) {
    String signalId = given.orElseGet(() -> SignalIds.GENERATED + UUID.randomUUID());
    if (!signalId.matches("[ -~]+")) {
      throw new ParameterException(
          spec.subcommands().get("signal"),
          "--id: '%s' is invalid. Use printable ASCII characters".formatted(signalId));
    }
    return print(
        postSignal("/sagas/%s/signals/%s".formatted(id(saga), encoded(signal)), value, signalId),
        it ->
            switch (it.path("delivery").asText()) {
              case "accepted" -> "accepted\n";
              case "ignored" -> "ignored: the wait has ended, or has another value\n";
              default -> "ignored: the saga has finished\n";
            });
  }

  private NodeClient.Reply postSignal(String path, String value, String signalId) {
    var client = node.client().within(NodeClient.CHANGE_TIMEOUT);
    boolean isOutcomeKnown = false;
    try {
      var reply = client.post(path, object(Map.of("value", value)), signalId);
      isOutcomeKnown = reply.status() < 500;
      return reply;
    } finally {
      if (!isOutcomeKnown) {
        spec.commandLine()
            .getErr()
            .println(
                "troupe: the signal may have arrived. So that it counts once, retry with --id "
                    + signalId);
      }
    }
  }

  @Command(name = "stop", description = "Parks an unfinished one, so that nothing more is sent.")
  int stop(
      @Parameters(paramLabel = ID) String saga,
      @Option(names = "--reason", paramLabel = "TEXT", required = true) String reason,
      @Option(names = "--by", paramLabel = "NAME", defaultValue = "${user.name}") String by) {
    return operate(
        saga,
        "stop",
        Map.of("by", by, "reason", reason),
        "is stopped. An open attempt may still succeed: wait until 'show' offers to settle it");
  }

  @Command(name = "settle", description = "Records what has become of a step of a parked one.")
  int settle(
      @Parameters(paramLabel = ID) String saga,
      @Parameters(paramLabel = "STEP", description = "as 'show' names it") String step,
      @Parameters(
              paramLabel = "done|undone",
              description = "done: its effect stands; undone: it had none, or you undid it")
          String as,
      @Option(names = "--result", paramLabel = "JSON", description = "of a done step that has one")
          Optional<String> result,
      @Option(names = "--reason", paramLabel = "TEXT", required = true) String reason,
      @Option(names = "--by", paramLabel = "NAME", defaultValue = "${user.name}") String by) {
    if (!as.equals("done") && !as.equals("undone")) {
      throw new ParameterException(
          spec.subcommands().get("settle"),
          "settle a step as done or undone, not '%s'".formatted(as));
    }
    var body =
        object(Map.of("step", step, "as", as, "by", by, "reason", reason))
            .put("result", result.orElse(null));
    return post(
        saga,
        "settle",
        body,
        "has '%s' settled as %s, and stays parked until you resume it".formatted(step, as));
  }

  /** Abandons a parked saga. */
  @Command(
      name = "abandon",
      aliases = "drop",
      description = "Finishes a parked saga as it is, after you have repaired its effects by hand.")
  int abandon(
      @Parameters(paramLabel = ID) String saga,
      @Option(
              names = "--reason",
              paramLabel = "TEXT",
              required = true,
              description = "what you repaired")
          String reason,
      @Option(names = "--by", paramLabel = "NAME", defaultValue = "${user.name}") String by) {
    return operate(saga, "abandon", Map.of("by", by, "reason", reason), "is abandoned");
  }

  @Command(name = "cancel", description = "Compensates one that has not reached its pivot.")
  int cancel(
      @Parameters(paramLabel = ID) String saga,
      @Option(names = "--reason", paramLabel = "TEXT", required = true) String reason,
      @Option(names = "--by", paramLabel = "NAME", defaultValue = "${user.name}") String by) {
    return operate(saga, "cancel", Map.of("by", by, "reason", reason), "is cancelled");
  }

  private int operate(String saga, String what, Map<String, String> said, String done) {
    return post(saga, what, object(said), done);
  }

  private static ObjectNode object(Map<String, String> fields) {
    var body = JsonNodeFactory.instance.objectNode();
    fields.forEach(body::put);
    return body;
  }

  private int post(String saga, String what, ObjectNode body, String done) {
    return print(
        node.client()
            .within(NodeClient.CHANGE_TIMEOUT)
            .post("/sagas/%s/%s".formatted(id(saga), what), body),
        answer -> "%s %s%n".formatted(answer.path("saga").asText(), done));
  }

  /** Lists show {@code order:KEY} as {@code order:KEY/1}, but a key may end in "/1" too. */
  private String id(String saga) {
    String whole = encoded(saga) + "/1";
    if (!saga.contains(":") || !saga.endsWith("/1") || !exists(whole)) {
      return listed(saga);
    } else if (exists(listed(saga))) {
      throw new ParameterException(
          spec.commandLine(),
          "%s: '%s' fits two sagas. Name the one whose key ends in /1 as '%2$s/1', and the other as '%s'"
              .formatted(ID, saga, saga.substring(0, saga.length() - 2)));
    }
    return whole;
  }

  /** Only a 404 proves that it does not. */
  private boolean exists(String id) {
    return node.client().get("/sagas/" + id).status() != 404;
  }

  private String listed(String saga) {
    if (saga.contains(":")) {
      return encoded(saga.replaceFirst("/1\\z", "")) + "/1";
    }
    return word(ID, saga, "[A-Za-z0-9._-]{1,64}/[0-9]{1,18}");
  }

  private String word(String name, String value, String form) {
    if (!value.matches(form)) {
      throw new ParameterException(
          spec.commandLine(),
          "%s: '%s' is invalid. A saga id looks like order:key or shop/17, and a state like parked"
              .formatted(name, value));
    }
    return value;
  }
}

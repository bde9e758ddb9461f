package dev.troupe.cli.work;

import static dev.troupe.cli.remote.NodeClient.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.NodeClient.Reply;
import dev.troupe.cli.remote.RemoteCommands;
import dev.troupe.cli.support.TextFormat;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The subcommands that job queues, outboxes and views have in common. */
abstract class WorkCommand extends RemoteCommands {

  /** The first segment of the routes. */
  private final String kind;

  WorkCommand(String kind) {
    this.kind = kind;
  }

  @Command(name = "dead-letters", description = "Lists the dead letters of one, with their causes.")
  int deadLetters(
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "100",
              description = "1 to 1000; default ${DEFAULT-VALUE}")
          int limit,
      @Option(names = "--after", paramLabel = "ID", description = "those after this one")
          Optional<String> after) {
    String query = "?limit=" + limit + after.map(it -> "&after=" + encoded(it)).orElse("");
    return print(
        client().get("/dead-letters" + path(name) + query),
        it ->
            TextFormat.table(it.path("dead_letters"), "id", "attempts", "reason", "payload")
                + TextFormat.nextPage(it, "dead_letters", "id"));
  }

  @Command(name = "retry", description = "Redrives a dead letter, or all of them.")
  int retry(
      @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "ID", arity = "0..1") Optional<String> id,
      @Option(names = "--all", description = "in place of an id") boolean all,
      @Option(names = "--confirm", description = "even if its idempotency keys have expired")
          boolean confirm) {
    if (all == id.isPresent()) {
      throw new ParameterException(
          spec.subcommands().get("retry"), "give either the id of a dead letter or --all");
    }
    String subject = "/dead-letters" + path(name) + id.map(it -> "/" + encoded(it)).orElse("");
    return print(
        client().post(subject + "/redrive" + (confirm ? "?confirm=true" : ""), null),
        it -> "redriven: " + it.path("count") + "\n");
  }

  @Command(
      name = "drop",
      description = "Gives up a dead letter permanently. Any items that wait behind it continue.")
  int drop(@Parameters(paramLabel = "NAME") String name, @Parameters(paramLabel = "ID") String id) {
    return print(
        client().delete("/dead-letters" + path(name) + "/" + encoded(id)), it -> "dropped\n");
  }

  /** Prints the status of each name that the node lists. An error takes the place of a problem. */
  final int printAll(String... columns) {
    NodeClient client = client();
    Reply names = client.get("/" + kind);
    var all = JsonNodeFactory.instance.objectNode();
    var rows = all.putArray(kind);
    for (JsonNode name : names.body().path(kind)) {
      Reply status = client.get(path(name.asText()));
      var row = rows.addObject().put("name", name.asText());
      if (status.isOk()) {
        row.setAll((ObjectNode) status.body());
      } else {
        row.put("problem", status.error());
      }
    }
    return print(
        names.isOk() ? new Reply(names.status(), all) : names,
        it ->
            rows.isEmpty()
                ? "this node has started no " + kind + "\n"
                : TextFormat.table(rows, columns));
  }

  final String path(String name) {
    return "/" + kind + "/" + encoded(name);
  }

  final NodeClient client() {
    return node.client().within(NodeClient.CHANGE_TIMEOUT);
  }
}

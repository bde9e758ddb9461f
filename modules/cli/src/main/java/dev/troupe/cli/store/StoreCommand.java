package dev.troupe.cli.store;

import static dev.troupe.cli.remote.NodeClient.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.RemoteCommands;
import dev.troupe.cli.support.TextFormat;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The {@code store} commands. Each sends its request to one node, which coordinates it. */
@Command(
    name = "store",
    description = "Reads and writes the store of a running cluster, and shows its hints and ring.",
    subcommands = RingCommand.class)
public final class StoreCommand extends RemoteCommands {

  private static final List<String> LEVELS = List.of("one", "zone", "sloppy", "quorum", "all");
  private static final String CONTEXT =
      "the context that get printed; the value replaces what it covers, and is otherwise added as a sibling";

  /** The option of the commands that write. */
  static final class WriteLevel {
    @Option(
        names = "--level",
        paramLabel = "LEVEL",
        defaultValue = "quorum",
        description =
            "consistency level: one, zone, sloppy, quorum or all; default ${DEFAULT-VALUE}")
    String level;
  }

  @Command(name = "list", description = "Lists the keys in order. Recent writes may be missing.")
  int list(
      @Option(
              names = "--after",
              paramLabel = "KEY",
              defaultValue = "",
              description = "those after this one")
          String after) {
    var client = node.client().within(NodeClient.CHANGE_TIMEOUT);
    return print(client.get("/store-keys?after=" + encoded(after)), StoreCommand::keys);
  }

  @Command(name = "get", description = "Shows a key's values and their context.")
  int get(
      @Parameters(paramLabel = "KEY") String key,
      @Option(
              names = "--level",
              paramLabel = "LEVEL",
              defaultValue = "quorum",
              description = "consistency level: one, zone, quorum or all; default ${DEFAULT-VALUE}")
          String level) {
    var reply = node.client().get(path(key, level));
    if (reply.status() == 404 && reply.body().has("context")) {
      spec.commandLine()
          .getErr()
          .println(
              "troupe: %s has no value; context %s"
                  .formatted(key, shown(reply.body().path("context").asText())));
      return 1;
    }
    return print(reply, StoreCommand::values);
  }

  @Command(name = "put", description = "Writes a value.")
  int put(
      @Parameters(paramLabel = "KEY") String key,
      @Parameters(paramLabel = "VALUE") String value,
      @Option(names = "--context", paramLabel = "CONTEXT", defaultValue = "", description = CONTEXT)
          String context,
      @Mixin WriteLevel write) {
    var body = JsonNodeFactory.instance.objectNode().put("value", value).put("context", context);
    return print(node.client().put(path(key, write.level), body), StoreCommand::written);
  }

  @Command(name = "delete", description = "Deletes the values that the context covers.")
  int delete(
      @Parameters(paramLabel = "KEY") String key,
      @Option(
              names = "--context",
              paramLabel = "CONTEXT",
              required = true,
              description = "the context that get printed")
          String context,
      @Mixin WriteLevel write) {
    String path = path(key, write.level) + "&context=" + encoded(context);
    return print(node.client().delete(path), StoreCommand::written);
  }

  @Command(name = "hints", description = "Shows the hints that this node holds for other replicas.")
  int hints() {
    return print(node.client().get("/hints"), HintsTable::show);
  }

  /** The repair continues on the node if this command is interrupted. */
  @Command(
      name = "repair",
      description = "Runs anti-entropy between this node and the other replicas of its keys.")
  int repair() throws InterruptedException {
    var reply = node.client().post("/repair", JsonNodeFactory.instance.objectNode());
    String shown = "";
    while (reply.isOk() && !isDone(reply.body())) {
      String progress = "%s of %s comparisons".formatted(done(reply.body()), all(reply.body()));
      if (!progress.equals(shown)) {
        spec.commandLine().getErr().println(progress);
      }
      shown = progress;
      Thread.sleep(500);
      reply = node.client().get("/repair");
    }
    int code = print(reply, StoreCommand::repaired);
    return all(reply.body()) > 0 && reply.body().path("silent").isEmpty() ? code : 1;
  }

  private static long done(JsonNode repair) {
    return repair.path("done").asLong();
  }

  private static long all(JsonNode repair) {
    return repair.path("comparisons").asLong();
  }

  private static boolean isDone(JsonNode repair) {
    return done(repair) >= all(repair);
  }

  private static String repaired(JsonNode repair) {
    String silent = words(repair.path("silent"));
    if (all(repair) == 0) {
      return "nothing compared: the keys have no other replicas, or this node has restarted%n"
          .formatted();
    }
    return line("brought", repair.path("brought").asText() + " keys")
        + line("sent", repair.path("sent").asText() + " keys")
        + (silent.isEmpty()
            ? ""
            : line("no answer", silent + "; repeat the repair when it is back"));
  }

  private static String keys(JsonNode page) {
    var text = new StringBuilder();
    page.path("keys").forEach(key -> text.append(TextFormat.clean(key.asText())).append('\n'));
    String next = TextFormat.clean(page.path("next").asText(""));
    return text + (next.isEmpty() ? "" : "there are more: --after " + next + "\n");
  }

  private static String values(JsonNode read) {
    var text = new StringBuilder();
    for (JsonNode value : read.path("values")) {
      text.append(line("value", value.asText().replaceAll("[\\p{Cc}&&\\S]", "\uFFFD")));
    }
    text.append(line("context", shown(read.path("context").asText())));
    return text.append(line("answered", words(read.path("answered")))).toString();
  }

  private static String written(JsonNode answer) {
    return line("written", answer.path("write").asText())
        + line("on the disk of", words(answer.path("acknowledged")));
  }

  private static String shown(String context) {
    return context.isEmpty() ? "''" : context;
  }

  private static String words(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
  }

  private static String line(String name, String value) {
    return "%-16s%s%n".formatted(name + ":", value);
  }

  private String path(String key, String level) {
    if (!LEVELS.contains(level)) {
      throw new ParameterException(
          spec.commandLine(),
          "--level: one, zone, sloppy, quorum or all, not '%s'".formatted(level));
    }
    if (key.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "KEY: must not be empty");
    }
    return "/store/%s?level=%s".formatted(encoded(key), level);
  }
}

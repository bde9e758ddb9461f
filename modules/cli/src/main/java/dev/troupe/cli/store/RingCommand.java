package dev.troupe.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.NodeOption;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Shows and changes the ring, through any node. */
@Command(
    name = "ring",
    description = "Shows how many partitions each node holds; adds and removes nodes.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {NodeOption.DONE, NodeOption.REFUSED, NodeOption.BAD})
final class RingCommand implements Runnable {

  private static final String ROW = "  %-14s %-10s %10s%n";

  @ParentCommand StoreCommand store;

  @Override
  public void run() {
    store.node.told(store.node.client().get("/ring"), store.json.or(RingCommand::show));
  }

  /** Does nothing if the node is already in the ring. */
  @Command(
      name = "join",
      description = "Adds a node, which then takes its share of the partitions.")
  int join(@Parameters(paramLabel = "NODE", description = "its id") String id) {
    return store.node.told(
        store.node.client().post(path(id), null), store.json.or(RingCommand::show));
  }

  /** The node keeps serving each partition until it has moved. */
  @Command(
      name = "leave",
      description =
          "Moves a node's partitions to the others. Stop it once it holds none and there is no warning about its vote.")
  int leave(
      @Parameters(paramLabel = "NODE", description = "its id") String id,
      @Option(
              names = "--gone",
              description =
                  "the node and its disk are permanently lost; do not wait to copy from it")
          boolean gone) {
    NodeClient client = store.node.client();
    return store.node.told(
        client.delete(path(id) + "?gone=" + gone), store.json.or(RingCommand::show));
  }

  private static String path(String id) {
    return "/ring/" + URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String show(JsonNode ring) {
    var text =
        new StringBuilder(
            "%s partitions, %s of them moving%n"
                .formatted(ring.path("partitions").asText(), ring.path("moving").asText()));
    text.append(String.format(Locale.ROOT, ROW, "NODE", "", "PARTITIONS"));
    for (JsonNode one : ring.path("nodes")) {
      text.append(
          String.format(
              Locale.ROOT,
              ROW,
              one.path("node").asText(),
              one.path("part").asText(),
              one.path("partitions").asText()));
    }
    if (ring.has("warning")) {
      text.append("Warning: %s%n".formatted(ring.path("warning").asText()));
    }
    return text.toString();
  }
}

package dev.troupe.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.NodeOption;
import dev.troupe.cli.support.TextFormat;
import java.util.concurrent.Callable;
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
final class RingCommand implements Callable<Integer> {

  private static final String ROW = "  %-14s %-10s %10s%n";

  @ParentCommand StoreCommand store;

  @Override
  public Integer call() {
    return store.print(store.node.client().get("/ring"), RingCommand::show);
  }

  /** Does nothing if the node is already in the ring. */
  @Command(
      name = "join",
      description = "Adds a node, which then takes its share of the partitions.")
  int join(@Parameters(paramLabel = "NODE", description = "its id") String id) {
    return store.print(store.node.client().post(path(id), null), RingCommand::show);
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
    return store.print(client.delete(path(id) + "?gone=" + gone), RingCommand::show);
  }

  private static String path(String id) {
    return "/ring/" + NodeClient.encoded(id);
  }

  private static String show(JsonNode ring) {
    return "%s partitions, %s of them moving%n"
            .formatted(ring.path("partitions").asText(), ring.path("moving").asText())
        + ROW.formatted("NODE", "", "PARTITIONS")
        + TextFormat.rows(ROW, ring.path("nodes"), "node", "part", "partitions")
        + (ring.has("warning") ? "Warning: %s%n".formatted(ring.path("warning").asText()) : "");
  }
}

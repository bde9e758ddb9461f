package dev.troupe.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.remote.NodeClient.Reply;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that the given nodes, and no others, form one ready cluster. */
public final class ClusterReadiness {

  private final SortedMap<String, NodeClient> nodes = new TreeMap<>();

  /**
   * @param nodes the URLs of the nodes that should form the cluster, by id
   */
  public ClusterReadiness(Map<String, URI> nodes) {
    nodes.forEach((id, address) -> this.nodes.put(id, new NodeClient(address)));
  }

  /** Returns the first problem found, or empty if the cluster is complete and ready. */
  public Optional<String> missing() {
    return nodes.entrySet().stream()
        .map(node -> missing(node.getKey(), node.getValue()))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<String> missing(String id, NodeClient node) {
    try {
      Reply ready = node.get("/ready");
      if (!ready.isOk()) {
        return Optional.of("%s is not ready: %s".formatted(id, ready.body()));
      }
      var members = new TreeMap<String, String>();
      for (JsonNode member : node.get("/members").body()) {
        boolean well =
            member.get("status").asText().equals("Up") && member.get("reachable").asBoolean();
        members.merge(member.get("node").asText(), well ? "up" : member.toString(), String::concat);
      }
      boolean whole =
          members.keySet().equals(nodes.keySet())
              && members.values().stream().allMatch("up"::equals);
      return whole
          ? Optional.empty()
          : Optional.of("%s sees the members %s".formatted(id, members));
    } catch (UncheckedIOException e) {
      return Optional.of(e.getMessage());
    }
  }
}

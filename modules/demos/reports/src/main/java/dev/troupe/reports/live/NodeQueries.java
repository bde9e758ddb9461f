package dev.troupe.reports.live;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Queries the nodes for the state of a pattern. */
final class NodeQueries implements AutoCloseable {

  /** Short, because a paused node does not respond. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final String EACH = "/*";

  private final HttpClient client = Tooling.httpClient(TIMEOUT);

  /**
   * Returns the request path with the name substituted for the braces, or with the default name.
   */
  static String question(Pattern pattern, String name, String group) {
    String question = pattern.question().replace("{group}", encoded(group));
    return name.isEmpty()
        ? question.replaceAll("[{}]", "")
        : question.replaceFirst("\\{[^}]*}", encoded(name));
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns each node's response, or a {@code problem}. */
  ObjectNode ask(Map<String, URI> nodes, String question) {
    var asked = new LinkedHashMap<String, CompletableFuture<JsonNode>>();
    nodes.forEach((node, address) -> asked.put(node, ask(address, question)));
    ObjectNode answers = JSON.createObjectNode();
    asked.forEach((node, answer) -> answers.set(node, answer.join()));
    return answers;
  }

  private CompletableFuture<JsonNode> ask(URI node, String question) {
    if (!question.endsWith(EACH)) {
      return get(node, question);
    }
    String list = question.substring(0, question.length() - EACH.length());
    return get(node, list).thenCompose(names -> each(node, list + "/", names));
  }

  /** The response to a list request has one field, which holds the names. */
  private CompletableFuture<JsonNode> each(URI node, String path, JsonNode names) {
    if (names.has("problem")) {
      return CompletableFuture.completedFuture(names);
    }
    var all = CompletableFuture.completedFuture(JSON.createObjectNode());
    for (JsonNode name : names.path(names.fieldNames().next())) {
      var response = get(node, path + encoded(name.asText()));
      all = all.thenCombine(response, (responses, one) -> responses.set(name.asText(), one));
    }
    return all.thenApply(JsonNode.class::cast);
  }

  /** Returns one node's response, or a {@code problem}. */
  CompletableFuture<JsonNode> get(URI node, String path) {
    var request = HttpRequest.newBuilder(URI.create(node + path)).timeout(TIMEOUT).build();
    return client
        .sendAsync(request, BodyHandlers.ofString())
        .thenApply(NodeQueries::read)
        .exceptionally(gone -> problem("the node does not respond"));
  }

  private static JsonNode read(HttpResponse<String> response) {
    try {
      JsonNode body = JSON.readTree(response.body());
      return body.has("error") ? problem(body.get("error").asText()) : body;
    } catch (IOException e) {
      return problem("the response is not JSON: " + response.body());
    }
  }

  private static ObjectNode problem(String reason) {
    return JSON.createObjectNode().put("problem", reason);
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}

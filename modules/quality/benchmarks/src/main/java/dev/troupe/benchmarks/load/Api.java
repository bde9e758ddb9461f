package dev.troupe.benchmarks.load;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * A client for a node's HTTP API, with persistent connections.
 *
 * @param node the base URL
 */
public record Api(URI node, HttpClient client) {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  public Api(URI node) {
    this(node, Tooling.httpClient(TIMEOUT));
  }

  /** A node's response. */
  public record Said(int status, JsonNode body) {}

  public Said get(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(node.resolve(path)).GET());
  }

  public Said put(String path, JsonNode body) throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(node.resolve(path)).PUT(BodyPublishers.ofString(body.toString())));
  }

  public Said post(String path, JsonNode body) throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(node.resolve(path)).POST(BodyPublishers.ofString(body.toString())));
  }

  private Said send(HttpRequest.Builder request) throws IOException, InterruptedException {
    var response = client.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
    return new Said(response.statusCode(), JSON.readTree(response.body()));
  }

  /**
   * Returns a metric from {@code /metrics}, summed over its labels.
   *
   * @param line the prefix of its lines: the name, and optionally labels
   */
  public double figure(String line) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(node.resolve("/metrics")).timeout(TIMEOUT).build();
    String figures = client.send(request, BodyHandlers.ofString()).body();
    return figures
        .lines()
        .filter(text -> text.startsWith(line))
        .mapToDouble(text -> Double.parseDouble(text.substring(text.lastIndexOf(' ') + 1)))
        .sum();
  }

  /** Returns the result of a request that the benchmark cannot do without. */
  public static <T> T require(Callable<T> request) {
    try {
      return request.call();
    } catch (Exception e) {
      throw new IllegalStateException("a request to a node failed", e);
    }
  }
}

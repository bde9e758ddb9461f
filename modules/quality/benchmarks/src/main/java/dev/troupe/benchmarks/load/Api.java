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

/**
 * A client for a node's HTTP API, with persistent connections. A request without a response throws
 * {@link IllegalStateException}.
 *
 * @param node the base URL
 */
public record Api(URI node, HttpClient client) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  public Api(URI node) {
    this(node, Tooling.httpClient(TIMEOUT));
  }

  /** A node's response. */
  public record Response(int status, String text) {
    public JsonNode body() {
      try {
        return JSON.readTree(text);
      } catch (IOException e) {
        throw new IllegalStateException("the response is not JSON: " + text, e);
      }
    }
  }

  public Response get(String path) {
    return send(request(path));
  }

  public Response send(String method, String path, JsonNode body) {
    return send(request(path).method(method, BodyPublishers.ofString(body.toString())));
  }

  /** Starts to build a request, with a timeout. */
  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(node.resolve(path)).timeout(TIMEOUT);
  }

  private Response send(HttpRequest.Builder request) {
    try {
      var response = client.send(request.build(), BodyHandlers.ofString());
      return new Response(response.statusCode(), response.body());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("a request to %s failed".formatted(node), e);
    }
  }

  /**
   * Returns a metric from {@code /metrics}, summed over its labels.
   *
   * @param prefix the name, and optionally labels
   */
  public double metric(String prefix) {
    var lines = get("/metrics").text().lines().filter(line -> line.startsWith(prefix));
    return lines.mapToDouble(it -> Double.parseDouble(it.substring(it.lastIndexOf(' ') + 1))).sum();
  }
}

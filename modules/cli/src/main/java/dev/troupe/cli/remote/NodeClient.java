package dev.troupe.cli.remote;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.cli.support.TextFormat;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** An HTTP client for one node. */
public final class NodeClient {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Longer than a node's own timeouts. */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Longer than the server's request timeout, whose response says that the outcome is unknown. */
  public static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(70);

  /** A node's response. */
  public record Reply(int status, JsonNode body) {
    public boolean isOk() {
      return status / 100 == 2;
    }

    /** Returns the status and the node's error message. */
    public String error() {
      return "%d: %s%s"
          .formatted(
              status,
              TextFormat.clean(body.path("error").asText()),
              status == 401 ? ". Pass a token with --token-file, or in TROUPE_API_TOKEN" : "");
    }
  }

  private final URI node;
  private final HttpClient client;
  private final Optional<String> token;
  private final Duration timeout;

  NodeClient(URI node) {
    this(node, httpBuilder().build(), Optional.empty(), TIMEOUT);
  }

  NodeClient(URI node, HttpClient client, Optional<String> token, Duration timeout) {
    this.node = node;
    this.client = client;
    this.token = token;
    this.timeout = timeout;
  }

  /** Returns a client of the same node with another request timeout. */
  public NodeClient within(Duration other) {
    return new NodeClient(node, client, token, other);
  }

  public Reply get(String path) {
    return send(path, HttpRequest.newBuilder().GET());
  }

  /**
   * @param body null for none
   */
  public Reply post(String path, JsonNode body) {
    var content = body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString());
    return send(path, HttpRequest.newBuilder().POST(content));
  }

  /**
   * Sends a POST with the header {@code Idempotency-Key}.
   *
   * @param key printable ASCII
   */
  public Reply post(String path, JsonNode body, String key) {
    String quoted = '"' + key.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    var content = BodyPublishers.ofString(body.toString());
    return send(path, HttpRequest.newBuilder().header("Idempotency-Key", quoted).POST(content));
  }

  public Reply put(String path, JsonNode body) {
    return send(path, HttpRequest.newBuilder().PUT(BodyPublishers.ofString(body.toString())));
  }

  public Reply delete(String path) {
    return send(path, HttpRequest.newBuilder().DELETE());
  }

  /** Returns the path of the journal's routes. */
  public String journalPath() {
    return managementPath() + "/journal";
  }

  /** The URL's path is Pekko Management's {@code base-path}, or that of the live page. */
  private String managementPath() {
    return node.getRawPath().replaceFirst("(/troupe(/live)?)?/*$", "/troupe");
  }

  /** Percent-encodes a path segment or a query parameter. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private Reply send(String path, HttpRequest.Builder request) {
    token.ifPresent(it -> request.header("Authorization", "Bearer " + it));
    try {
      HttpResponse<String> response =
          client.send(
              request.uri(node.resolve(path)).timeout(timeout).build(), BodyHandlers.ofString());
      if (response.statusCode() == 404 && !response.body().startsWith("{")) {
        // Pekko Management has the same routes under its base path and /troupe.
        response =
            client.send(
                request.uri(node.resolve(managementPath() + path)).build(),
                BodyHandlers.ofString());
      }
      return new Reply(response.statusCode(), JSON.readTree(response.body()));
    } catch (JsonProcessingException e) {
      throw unusable("is not a Troupe node: its response is not JSON", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unusable(
          "had not responded when the command was interrupted", new InterruptedIOException());
    } catch (SSLException e) {
      throw unusable(
          "failed the TLS handshake (%s): pass its certificate authority with --ca-file, use a host name that its certificate lists, or use http if it has no key store"
              .formatted(e.getMessage()),
          e);
    } catch (IOException e) {
      throw unusable(
          "gave no answer (%s): is it running? If it has a key store, use https".formatted(e), e);
    }
  }

  private UncheckedIOException unusable(String what, IOException cause) {
    return new UncheckedIOException("%s %s".formatted(node, what), cause);
  }

  /** A node's API speaks only HTTP/1.1. */
  static HttpClient.Builder httpBuilder() {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
  }
}

package com.example.soak;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;

/** Requests and replies in plain text. */
final class Http {
  private final HttpClient client =
      HttpClient.newBuilder()
          .proxy(HttpClient.Builder.NO_PROXY)
          .version(HttpClient.Version.HTTP_1_1)
          .executor(Executors.newVirtualThreadPerTaskExecutor())
          .build();

  /** Returns the body of a response with the status 200, and throws for any other. */
  String post(String host, int port, String path, String body)
      throws IOException, InterruptedException {
    return post(host, port, path, body, Duration.ofSeconds(15));
  }

  String post(String host, int port, String path, String body, Duration timeout)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://%s:%d/%s".formatted(host, port, path)))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .timeout(timeout)
            .build();
    var response = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(request.uri() + " has failed: " + response.body());
    }
    return response.body();
  }

  static void reply(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
    }
  }
}

package com.example.shop;

import dev.troupe.core.extension.RejectedException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** The blocking client of a payment provider. It needs no retries or threads of its own. */
record HttpCards(HttpClient client, URI provider) implements Cards {

  @Override
  public String charge(String key, long cents) throws IOException, InterruptedException {
    return post("charges", key, "cents=" + cents);
  }

  @Override
  public void refund(String key, String payment) throws IOException, InterruptedException {
    post("refunds", key, "payment=" + encode(payment));
  }

  private String post(String path, String key, String form)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(provider.resolve(path))
            .header("Idempotency-Key", encode(key))
            .POST(HttpRequest.BodyPublishers.ofString(form));
    var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    return switch (response.statusCode()) {
      case 200 -> response.body();
      case 402 -> throw RejectedException.conclusive(response.body()); // final
      default -> throw new IOException("status " + response.statusCode()); // retried
    };
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}

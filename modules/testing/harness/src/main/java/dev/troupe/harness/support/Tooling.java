package dev.troupe.harness.support;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpClient;
import java.time.Duration;

/** How the tools read JSON and call nodes. */
public final class Tooling {

  /** A mapper with Jackson's defaults. It is shared, so never reconfigure it. */
  public static final ObjectMapper JSON = new ObjectMapper();

  private Tooling() {}

  /** Creates a client for a node's API, which speaks only HTTP/1.1. */
  public static HttpClient httpClient(Duration connectTimeout) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(connectTimeout)
        .build();
  }
}

package dev.troupe.harness.support;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** How the tools read JSON, call nodes and delete their folders. */
public final class Tooling {

  /** A mapper with Jackson's defaults. It is shared, so never reconfigure it. */
  public static final ObjectMapper JSON = new ObjectMapper();

  private Tooling() {}

  /** Returns a new, empty JSON object. */
  public static ObjectNode object() {
    return JSON.createObjectNode();
  }

  /** Creates a client for a node's API, which speaks only HTTP/1.1. */
  public static HttpClient httpClient(Duration connectTimeout) {

    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(connectTimeout)
        .build();
  }

  /** Deletes a folder with all its content, if it exists. */
  public static void deleteFolder(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /** Returns the SHA-256 of a text in UTF-8. */
  public static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256", e);
    }
  }
}

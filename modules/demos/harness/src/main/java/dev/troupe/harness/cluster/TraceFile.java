package dev.troupe.harness.cluster;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.trace.TraceEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tails one node's trace: JSON lines with {@code at} (microseconds since the epoch), {@code node},
 * {@code what}, and flat details. Only complete lines count. A malformed line is reported as the
 * event {@code trace-unreadable}.
 */
final class TraceFile implements AutoCloseable {

  private final Path file;
  private final String node;
  private final ByteBuffer buffer = ByteBuffer.allocate(64 * 1024);
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private FileChannel channel;
  private boolean failed;

  TraceFile(Path file, String node) {
    this.file = file;
    this.node = node;
  }

  /** Passes on every event that has been completed since the last call. */
  synchronized void poll(Consumer<TraceEvent> sink) {
    if (failed) {
      return;
    }
    try {
      if (channel == null) {
        if (!Files.exists(file)) {
          return;
        }
        channel = FileChannel.open(file);
      }
      if (channel.size() < channel.position()) {
        channel.position(0); // The file was truncated.
        line.reset();
      }
      while (channel.read(buffer.clear()) > 0) {
        split(buffer.flip(), sink);
      }
    } catch (IOException e) {
      failed = true;
      sink.accept(unreadable("the file " + file + " cannot be read: " + e));
    }
  }

  /** Handles the writer's death: its successor will not complete a partial line. */
  synchronized void writerDied(Consumer<TraceEvent> sink) {
    poll(sink);
    line.reset();
  }

  /** Skips the current contents, which belong to an earlier run. */
  synchronized void skipToEnd() {
    try {
      if (Files.exists(file)) {
        channel = FileChannel.open(file);
        channel.position(channel.size());
      }
    } catch (IOException e) {
      // The next poll fails for the same reason, and can report it.
    }
  }

  @Override
  public synchronized void close() {
    failed = true; // Nothing more is to be read.
    if (channel != null) {
      try {
        channel.close();
      } catch (IOException e) {
        // It was only read.
      }
    }
  }

  private void split(ByteBuffer bytes, Consumer<TraceEvent> sink) {
    while (bytes.hasRemaining()) {
      byte next = bytes.get();
      if (next != '\n') {
        line.write(next);
      } else {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        if (!text.isBlank()) {
          sink.accept(parse(text));
        }
      }
    }
  }

  private TraceEvent parse(String text) {
    try {
      JsonNode event = JSON.readTree(text);
      if (!event.path("at").isIntegralNumber() || !event.path("what").isTextual()) {
        return unreadable(text);
      }
      Map<String, Object> details = new LinkedHashMap<>();
      event.forEachEntry((name, value) -> details.put(name, value(value)));
      details.keySet().removeAll(List.of("at", "node", "what"));
      String where = event.path("node").asText(node);
      return new TraceEvent(event.get("at").asLong(), where, event.get("what").asText(), details);
    } catch (JsonProcessingException e) {
      return unreadable(text);
    }
  }

  private TraceEvent unreadable(String text) {
    return ClusterWorld.event(node, "trace-unreadable", "text", text);
  }

  private static Object value(JsonNode value) {
    return switch (value.getNodeType()) {
      case BOOLEAN -> value.booleanValue();
      case NUMBER -> value.isIntegralNumber() ? (Object) value.longValue() : value.doubleValue();
      case STRING -> value.textValue();
      case ARRAY, BINARY, MISSING, NULL, OBJECT, POJO -> value.toString();
    };
  }
}

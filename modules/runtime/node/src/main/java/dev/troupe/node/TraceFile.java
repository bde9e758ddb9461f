package dev.troupe.node;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes trace events as JSON lines, each before {@link #emit} returns. A write failure is logged
 * once, and the node keeps running.
 */
final class TraceFile implements Trace, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TraceFile.class);

  /**
   * The fields of every line. A detail with such a name gets a prefix, or it would hide the field.
   */
  private static final List<String> RESERVED = List.of("at", "node", "what");

  private final NodeId node;
  private final Clock clock;
  private final OutputStream out;
  private final List<String> measurements;
  private long lost;
  private final JsonFactory json =
      new JsonFactory().disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);

  private TraceFile(NodeId node, Clock clock, OutputStream out, List<String> measurements) {
    this.node = node;
    this.clock = clock;
    this.out = out;
    this.measurements = measurements;
  }

  /**
   * Opens the file for appending, so that a restarted node continues it.
   *
   * @param measurements the measurements to write as events
   */
  static TraceFile open(NodeId node, Path file, List<String> measurements) throws IOException {
    if (file.getParent() != null) {
      Files.createDirectories(file.getParent());
    }
    var out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    return new TraceFile(node, Clock.systemUTC(), out, measurements);
  }

  @Override
  public void measure(String what, Object... details) {
    if (measurements.contains(what)) {
      emit(what, details);
    }
  }

  @Override
  public synchronized void emit(String what, Object... details) {
    try {
      var line = new ByteArrayOutputStream(160);
      try (JsonGenerator generator = json.createGenerator(line)) {
        generator.writeStartObject();
        generator.writeNumberField("at", ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
        generator.writeStringField("node", node.name());
        generator.writeStringField("what", what);
        for (int i = 0; i < details.length; i += 2) {
          String name = (String) details[i];
          generator.writeFieldName(RESERVED.contains(name) ? "detail-" + name : name);
          writeValue(generator, details[i + 1]);
        }
        generator.writeEndObject();
      }
      line.write('\n');
      line.writeTo(out);
    } catch (IOException e) {
      // No protocol depends on the trace.
      if (lost++ == 0) {
        LOG.error(
            "The trace file cannot be written; the node keeps running, and trace events are lost",
            e);
      }
    }
  }

  private static void writeValue(JsonGenerator generator, Object value) throws IOException {
    switch (value) {
      case Long number -> generator.writeNumber(number);
      case Integer number -> generator.writeNumber(number);
      case Boolean flag -> generator.writeBoolean(flag);
      default -> generator.writeString(value.toString());
    }
  }

  @Override
  public synchronized void close() throws IOException {
    out.close();
  }
}

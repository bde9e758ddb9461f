package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Writes one operation as one line of JSON, which {@link JsonHistory} reads. */
final class JsonLine {
  private JsonLine() {}

  static String write(Operation op) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    line.put("index", op.index());
    line.put("time", op.timeNanos());
    line.put("process", op.process());
    line.put("type", op.type().label());
    line.put("f", op.function());
    if (!op.value().isNull()) {
      line.set("value", op.value());
    }
    if (!op.error().isEmpty()) {
      line.put("error", op.error());
    }
    return line.toString();
  }
}

package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Reads operations that are written as maps, in EDN or JSON. It ignores unknown fields, such as
 * Jepsen's {@code :node} or {@code :clock-time}, and a time that is not a whole number of
 * nanoseconds.
 *
 * <p>A {@code key} next to the {@code value}, as in Porcupine's key-value logs, is read as Jepsen's
 * {@code independent} tuple {@code [key value]}.
 */
final class Maps {
  private Maps() {}

  /**
   * Adds an operation, or skips it if it belongs to the nemesis.
   *
   * @param example a valid operation in this format, for errors
   * @throws HistoryException naming the invalid field
   */
  static void add(JsonNode op, int line, String example, HistoryBuilder into) {
    if (!op.isObject()) {
      throw new HistoryException("%s is no operation. %s".formatted(shown(op), example));
    }
    JsonNode process = op.path("process");
    if (process.isTextual()) {
      Jepsen.checkNemesis(process.textValue());
      into.skipNemesis(index(op));
      return;
    }
    boolean isMissing = process.isMissingNode() || process.isNull();
    if (!isMissing && !process.isInt()) {
      throw Jepsen.noProcess(shown(process));
    }
    into.add(
        new HistoryBuilder.Parsed(
            index(op),
            time(op.path("time")),
            isMissing ? OptionalInt.empty() : OptionalInt.of(process.intValue()),
            Jepsen.type(word(op, "type", example)),
            op.hasNonNull("f") ? Optional.of(word(op, "f", example)) : Optional.empty(),
            value(op),
            Jepsen.error(op.path("error"))),
        line);
  }

  private static JsonNode value(JsonNode op) {
    JsonNode value = op.get("value");
    return op.has("key") ? Numbers.JSON.arrayNode().add(op.get("key")).add(value) : value;
  }

  /** Returns empty if the index is missing, null, or Jepsen's placeholder -1. */
  private static OptionalLong index(JsonNode op) {
    JsonNode index = op.path("index");
    if (index.isMissingNode() || index.isNull()) {
      return OptionalLong.empty();
    }
    if (!index.isIntegralNumber() || !index.canConvertToLong()) {
      throw new HistoryException(
          "the index must be a whole number but is %s".formatted(shown(index)));
    }
    return index.longValue() < 0 ? OptionalLong.empty() : OptionalLong.of(index.longValue());
  }

  private static OptionalLong time(JsonNode time) {
    return time.isIntegralNumber() && time.canConvertToLong()
        ? OptionalLong.of(time.longValue())
        : OptionalLong.empty();
  }

  private static String word(JsonNode op, String name, String example) {
    JsonNode field = op.path(name);
    if (!field.isTextual()) {
      throw new HistoryException(
          "'%s' must be a word but is %s. %s".formatted(name, shown(field), example));
    }
    return field.textValue();
  }

  private static String shown(JsonNode field) {
    String text = field.isMissingNode() ? "missing" : field.toString();
    return text.length() > 60 ? text.substring(0, 60) + "…" : text;
  }
}

package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;

/** Jepsen's names for operation types and processes. Its {@code info} means unknown. */
final class Jepsen {
  private Jepsen() {}

  /** Returns the keyword without its colon. */
  static String label(Operation.Type type) {
    return type == Operation.Type.UNKNOWN ? "info" : type.label();
  }

  /** Parses a type, ignoring case. */
  static Operation.Type type(String label) {
    return switch (label.toLowerCase(Locale.ROOT)) {
      case "invoke" -> Operation.Type.INVOKE;
      case "ok" -> Operation.Type.OK;
      case "fail" -> Operation.Type.FAIL;
      case "info", "unknown" -> Operation.Type.UNKNOWN;
      default ->
          throw new HistoryException(
              "the type must be invoke, ok, fail or info (unknown) but is '%s'".formatted(label));
    };
  }

  /**
   * Clients have numbers, so a named process must be the nemesis.
   *
   * @throws HistoryException for a named client, whose operations would otherwise be skipped
   */
  static void checkNemesis(String process) {
    if (!process.toLowerCase(Locale.ROOT).contains("nemesis")) {
      throw noProcess('"' + process + '"');
    }
  }

  static HistoryException noProcess(String shown) {
    return new HistoryException(
        "the process must be a whole number, or nemesis, but is %s".formatted(shown));
  }

  /** Converts Jepsen's error, which can be any value, to text. */
  static String error(JsonNode value) {
    return value.isMissingNode() || value.isNull()
        ? ""
        : value.isTextual() ? value.textValue() : value.toString();
  }
}

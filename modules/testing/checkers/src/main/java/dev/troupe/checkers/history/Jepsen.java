package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;

/** The words for what a line says, and for who does it. Jepsen calls unknown {@code info}. */
final class Jepsen {
  private Jepsen() {}

  /** The keyword without its colon. */
  static String label(Operation.Type type) {
    return switch (type) {
      case INVOKE -> "invoke";
      case OK -> "ok";
      case FAIL -> "fail";
      case UNKNOWN -> "info";
    };
  }

  /** In capitals or not. */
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
   * Whoever has a name makes faults; clients have numbers.
   *
   * @throws HistoryException for a client with a name, whose operations would be missing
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

  /** An error is any value; ours is text for people. */
  static String error(JsonNode value) {
    return value.isMissingNode() || value.isNull()
        ? ""
        : value.isTextual() ? value.textValue() : value.toString();
  }
}

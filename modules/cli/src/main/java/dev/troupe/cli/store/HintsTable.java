package dev.troupe.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.support.TextFormat;

/** Formats a node's hints for a terminal. */
final class HintsTable {

  private static final String ROW = "  %-14s %9s %12s %9s %9s %9s %9s%n";

  private HintsTable() {}

  /** Returns a table with one row per target. */
  static String show(JsonNode hints) {

    String node = hints.path("node").asText();
    if (hints.path("targets").isEmpty()) {
      return "%s has no hints%n".formatted(node);
    }
    String[] fields = {"target", "waiting", "bytes", "stored", "replayed", "expired", "left_over"};
    return "hints on %s%n".formatted(node)
        + ROW.formatted("FOR", "WAITING", "BYTES", "STORED", "REPLAYED", "EXPIRED", "LEFT OVER")
        + TextFormat.rows(ROW, hints.path("targets"), fields);
  }
}

package dev.troupe.scenarios.journal.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.HistoryException;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** An event in which a node reports its notes. */
record NotesReport(Fields fields) {

  private static final Pattern FORM = Pattern.compile("(\\d{1,18}-\\d{1,18}( |$))*");

  NotesReport(Call call) {
    this(Fields.argument(call));
  }

  String node() {
    return fields.text("node");
  }

  /** Returns the microseconds since the workload started. */
  long at() {
    return fields.number("at");
  }

  String text(String name) {
    return fields.text(name);
  }

  long number(String name) {
    return fields.number(name);
  }

  String spans(String name) {
    String notes = fields.text(name);
    if (!FORM.matcher(notes).matches()) {
      throw new HistoryException(
          "operation %d: '%s' must be like 1-57 60-80 but is %s"
              .formatted(fields.index(), name, notes));
    }
    return notes;
  }

  /**
   * Returns the last note or page, or 0 for none; empty unless they run from 1 without gaps or
   * duplicates.
   */
  OptionalLong last(String name) {
    String spans = spans(name);
    if (spans.isEmpty()) {
      return OptionalLong.of(0);
    }
    return spans.startsWith("1-") && !spans.contains(" ")
        ? OptionalLong.of(Long.parseLong(spans.substring(2)))
        : OptionalLong.empty();
  }
}

package dev.troupe.scenarios.journal.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.HistoryException;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** An event in which a node reports its notes. */
final class NotesReport {

  private static final Pattern FORM = Pattern.compile("(\\d{1,18}-\\d{1,18}( |$))*");

  private final Fields fields;

  NotesReport(Call call) {
    fields = Fields.argument(call);
  }

  String node() {
    return fields.text("node");
  }

  /** Returns the microseconds since the workload started. */
  long at() {
    return fields.number("at");
  }

  boolean isFull() {
    return fields.text("full").equals("true");
  }

  /** Returns the node that wrote the notes. */
  String of() {
    return fields.text("of");
  }

  String book() {
    return fields.text("book");
  }

  long number(String name) {
    return fields.number(name);
  }

  String notes() {
    return spans("notes");
  }

  String pages() {
    return spans("pages");
  }

  private String spans(String name) {
    String notes = fields.text(name);
    if (!FORM.matcher(notes).matches()) {
      throw new HistoryException(
          "operation %d: '%s' must be like 1-57 60-80 but is %s"
              .formatted(fields.index(), name, notes));
    }
    return notes;
  }

  /**
   * Returns the last note, or 0 for none; empty unless they run from 1 without gaps or duplicates.
   */
  OptionalLong last() {
    return last(notes());
  }

  /** Like {@link #last}, for pages. */
  OptionalLong lastPage() {
    return last(pages());
  }

  private static OptionalLong last(String notes) {
    if (notes.isEmpty()) {
      return OptionalLong.of(0);
    }
    return notes.startsWith("1-") && !notes.contains(" ")
        ? OptionalLong.of(Long.parseLong(notes.substring(2)))
        : OptionalLong.empty();
  }
}

package dev.troupe.scenarios.noting;

import dev.troupe.core.Wire;
import dev.troupe.scenarios.noting.Notebook.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The state of a notebook.
 *
 * @param spans the numbers of the notes, in the order of arrival
 * @param offset the last note's offset in the source journal, if this is a view
 */
public record Notes(List<Span> spans, long offset) implements Wire {

  public static final Notes NONE = new Notes(List.of(), 0);

  /** A run of consecutive numbers. */
  public record Span(long from, long to) {}

  public Notes with(Event note) {
    var all = new ArrayList<>(spans);
    boolean follows = !spans.isEmpty() && last() + 1 == note.number();
    all.add(new Span(follows ? all.removeLast().from() : note.number(), note.number()));
    return new Notes(all, note.offset());
  }

  public long last() {
    return spans.isEmpty() ? 0 : spans.getLast().to();
  }

  /** Returns the format that the checkers read: {@code 1-57 60-80}. */
  @Override
  public String toString() {
    return spans.stream()
        .map(span -> span.from() + "-" + span.to())
        .collect(Collectors.joining(" "));
  }
}

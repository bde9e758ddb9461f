package dev.troupe.checkers.history;

import java.io.IOException;
import java.io.Reader;

/**
 * Reads Jepsen's {@code history.edn}: a sequence of maps or records, optionally in one vector or
 * list, with any line breaks. {@link Maps} interprets them.
 */
final class EdnHistory implements Source {
  private static final String EXAMPLE =
      "An operation looks like {:process 3, :type :invoke, :f :write, :value 5}";

  private final Text text;
  private final EdnParser values;

  EdnHistory(Reader in) {
    this.text = new Text(in);
    this.values = new EdnParser(text);
  }

  @Override
  public void read(HistoryBuilder into) throws IOException {
    int end = opened();
    for (int c = values.peek(); c != end; c = values.peek()) {
      if (c == Text.END) {
        throw values.cutOff("the list of operations");
      }
      text.begin();
      Maps.add(values.next(), text.line(), EXAMPLE, into);
    }
    if (end != Text.END) {
      text.next();
      if (values.peek() != Text.END) {
        throw new HistoryException(
            "unexpected content after the list of operations: a file must contain only one history");
      }
    }
  }

  @Override
  public int line() {
    return text.line();
  }

  @Override
  public boolean isCut() {
    return values.isCut();
  }

  /**
   * Consumes an opening bracket, if any. Returns its closing bracket, or else the end of the text.
   */
  private int opened() throws IOException {
    int end =
        switch (values.peek()) {
          case '[' -> ']';
          case '(' -> ')';
          default -> Text.END;
        };
    if (end != Text.END) {
      text.next();
    }
    return end;
  }
}

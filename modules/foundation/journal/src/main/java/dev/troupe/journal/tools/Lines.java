package dev.troupe.journal.tools;

import java.io.IOException;
import java.io.Reader;

/** Reads non-blank lines of bounded length. */
final class Lines {

  private final Reader in;
  private final char[] chunk = new char[1 << 15];
  private int at;
  private int end;
  private long number;
  private boolean isEmpty = true;

  Lines(Reader in) {
    this.in = in;
  }

  /** The number of the line that was read last; the first one has 1. */
  long number() {
    return number;
  }

  /** Whether none was found yet. */
  boolean isEmpty() {
    return isEmpty;
  }

  /**
   * The next line that is not blank; empty at the end.
   *
   * @throws IOException when it is too long
   */
  String next() throws IOException {
    var line = new StringBuilder();
    boolean goesOn = true;
    while (goesOn) {
      number++;
      line.setLength(0);
      goesOn = read(line);
      String text = line.toString().strip();
      if (!text.isEmpty()) {
        isEmpty = false;
        return text;
      }
    }
    return "";
  }

  /** Reads one line, and returns false at the end of the input. */
  private boolean read(StringBuilder line) throws IOException {
    while (at < end || fill()) {
      int from = at;
      while (at < end && chunk[at] != '\n') {
        at++;
      }
      line.append(chunk, from, at - from);
      if (line.length() > EventLine.MOST_CHARS) {
        throw new IOException(
            "line %d has more than the %d characters that a line may have: is it an export?"
                .formatted(number, EventLine.MOST_CHARS));
      }
      if (at < end) {
        at++;
        return true;
      }
    }
    return false;
  }

  private boolean fill() throws IOException {
    at = 0;
    end = Math.max(0, in.read(chunk, 0, chunk.length));
    return end > 0;
  }
}

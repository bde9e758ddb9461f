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

  Lines(Reader in) {
    this.in = in;
  }

  /** The number of the line that was read last; the first one has 1. */
  long number() {
    return number;
  }

  /**
   * The next line that is not blank; empty at the end.
   *
   * @throws IOException when it is too long
   */
  String next() throws IOException {
    var line = new StringBuilder();
    boolean continues = true;
    while (continues) {
      number++;
      line.setLength(0);
      continues = read(line);
      String text = line.toString().strip();
      if (!text.isEmpty()) {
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
      if (line.length() > EventLine.MAX_CHARS) {
        throw new IOException(
            "line %d has more than the %d characters that a line may have: is it an export?"
                .formatted(number, EventLine.MAX_CHARS));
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

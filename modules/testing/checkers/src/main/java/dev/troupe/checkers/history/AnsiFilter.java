package dev.troupe.checkers.history;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/**
 * Removes terminal escape sequences (ECMA-48): the escape character, then parameters up to a final
 * letter, or for titles and links a string up to a bell.
 */
final class AnsiFilter extends FilterReader {
  private static final char ESCAPE = '\u001b';
  private static final char BELL = '\u0007';

  private enum Within {
    TEXT,
    ESCAPE,
    PARAMETERS,
    STRING
  }

  private Within within = Within.TEXT;

  AnsiFilter(Reader in) {
    super(in);
  }

  @Override
  public int read() throws IOException {
    char[] one = new char[1];
    return read(one, 0, 1) < 0 ? -1 : one[0];
  }

  @Override
  public int read(char[] to, int offset, int length) throws IOException {
    int kept = 0;
    while (kept == 0 && length > 0) {
      int read = in.read(to, offset, length);
      if (read < 0) {
        return -1;
      }
      kept = keep(to, offset, offset + read);
    }
    return kept;
  }

  /** Compacts the characters outside escape sequences, and returns their number. */
  private int keep(char[] chars, int from, int end) {
    int to = from;
    for (int i = from; i < end; i++) {
      char c = chars[i];
      if (within == Within.TEXT && c != ESCAPE) {
        chars[to++] = c;
      } else {
        within = after(c);
      }
    }
    return to - from;
  }

  private Within after(char c) {
    return switch (within) {
      case TEXT -> Within.ESCAPE;
      case ESCAPE ->
          switch (c) {
            case '[' -> Within.PARAMETERS;
            case ']' -> Within.STRING;
            default -> c < '0' ? Within.ESCAPE : Within.TEXT; // such as ESC ( B
          };
      case PARAMETERS -> c >= '@' || c < ' ' ? Within.TEXT : Within.PARAMETERS;
      case STRING -> c == BELL ? Within.TEXT : c == ESCAPE ? Within.ESCAPE : Within.STRING;
    };
  }
}

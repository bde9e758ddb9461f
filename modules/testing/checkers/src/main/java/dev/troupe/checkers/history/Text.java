package dev.troupe.checkers.history;

import java.io.IOException;
import java.io.Reader;

/** A character stream that counts lines. A line ends with LF, CRLF or CR. */
final class Text {
  static final int END = -1;

  /**
   * The maximum length of an operation, so that a file without line breaks cannot exhaust the
   * memory.
   */
  static final int LONGEST = 16_000_000;

  private static final boolean[] LINE_END = new boolean['\r' + 1];

  static {
    LINE_END['\n'] = true;
    LINE_END['\r'] = true;
  }

  private final Reader in;
  private final char[] buffer;
  private int size;
  private int at;
  private int line = 1;
  private int began = 1;
  private int taken;
  private boolean cut;

  Text(Reader in) {
    this.in = in;
    this.buffer = new char[1 << 16];
  }

  /** Reads from a string. */
  Text(String text) {
    this.in = Reader.nullReader();
    this.buffer = text.toCharArray();
    this.size = buffer.length;
  }

  /**
   * Returns whether a character is whitespace. That includes the wide and zero-width spaces of web
   * pages and office programs.
   */
  static boolean isBlank(int c) {
    return c <= ' '
        ? c >= '\t' && c <= '\r' || c >= 0x1c
        : c > '~'
            && (Character.isSpaceChar(c)
                || Character.isWhitespace(c)
                || Character.getType(c) == Character.FORMAT);
  }

  /** Returns the next character without consuming it, or {@link #END}. */
  int peek() throws IOException {
    return at < size ? buffer[at] : peek(0);
  }

  /** Returns the character after the next without consuming it, or {@link #END}. */
  int peekSecond() throws IOException {
    return peek(1);
  }

  private int peek(int ahead) throws IOException {
    if (at + ahead >= size) {
      fill();
    }
    return at + ahead < size ? buffer[at + ahead] : END;
  }

  /** Consumes and returns the next character, or {@link #END}. */
  int next() throws IOException {
    int c = peek();
    if (c != END) {
      at++;
      line += c == '\n' || c == '\r' && peek() != '\n' ? 1 : 0;
      take(1);
    }
    return c;
  }

  /**
   * Consumes characters up to whitespace, a delimiter or the end.
   *
   * @param ends whether each ASCII character is a delimiter
   */
  String word(boolean[] ends) throws IOException {
    return until(ends, true);
  }

  private String until(boolean[] ends, boolean blanksEndIt) throws IOException {
    StringBuilder before = null; // the part from earlier fills of the buffer
    while (true) {
      int start = at;
      while (at < size && !isEnd(buffer[at], ends, blanksEndIt)) {
        at++;
      }
      take(at - start);
      String part = new String(buffer, start, at - start);
      if (at < size || peek() == END) {
        return before == null ? part : before.append(part).toString();
      }
      before = before == null ? new StringBuilder(part) : before.append(part);
    }
  }

  private static boolean isEnd(char c, boolean[] ends, boolean blanksEndIt) {
    return c < ends.length && ends[c] || blanksEndIt && isBlank(c);
  }

  private void take(int count) {
    taken += count;
    if (taken > LONGEST) {
      throw new HistoryException(
          "an operation of more than %d characters: a history has one operation a line"
              .formatted(LONGEST));
    }
  }

  /** Marks the start of an operation, for its length and line number. */
  void begin() {
    began = line;
    taken = 0;
  }

  /** Returns the line on which the last operation began, from 1. */
  int line() {
    return began;
  }

  /**
   * Consumes the rest of the line and returns it without its ending; null at the end of the text.
   */
  String nextLine() throws IOException {
    if (peek() == END) {
      return null;
    }
    begin();
    String text = until(LINE_END, false);
    cut = peek() == END;
    if (next() == '\r' && peek() == '\n') {
      next();
    }
    return text;
  }

  /** Returns whether the last line has no line ending. */
  boolean isCut() {
    return cut;
  }

  /** Consumes whitespace, and returns whether the text ends there. */
  boolean isOver() throws IOException {
    while (peek() != END && isBlank(peek())) {
      begin();
      next();
    }
    return peek() == END;
  }

  /** Refills the buffer, keeping its unread characters. */
  private void fill() throws IOException {
    System.arraycopy(buffer, at, buffer, 0, size - at);
    size -= at;
    at = 0;
    for (int read = 0; read >= 0 && size < buffer.length; size += Math.max(read, 0)) {
      read = in.read(buffer, size, buffer.length - size);
    }
  }
}

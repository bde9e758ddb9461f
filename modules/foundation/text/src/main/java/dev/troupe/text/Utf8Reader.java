package dev.troupe.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** Decodes a stream strictly, and tracks the line number for error messages. */
final class Utf8Reader extends Reader {

  private static final int[] MARK = {0xef, 0xbb, 0xbf};

  private final InputStream in;
  private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
  private final ByteBuffer bytes = ByteBuffer.allocate(1 << 16).flip();
  private final CharBuffer chars = CharBuffer.allocate(1 << 15).flip();
  private boolean begun;
  private boolean ended;
  private long line = 1;

  Utf8Reader(InputStream in) {
    this.in = in;
  }

  @Override
  public int read(char[] to, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (!chars.hasRemaining() && !decode()) {
      return -1;
    }
    int count = Math.min(length, chars.remaining());
    chars.get(to, offset, count);
    return count;
  }

  @Override
  public boolean ready() throws IOException {
    return chars.hasRemaining() || bytes.hasRemaining() || in.available() > 0;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** Decodes more characters. Returns false at the end of the stream. */
  private boolean decode() throws IOException {
    chars.clear();
    while (chars.position() == 0) {
      if (!begun) {
        begin();
      }
      CoderResult result = decoder.decode(bytes, chars, ended);
      if (result.isError() && chars.position() == 0) {
        throw new NotUtf8Exception(
            "line %d: %s. Save it as UTF-8".formatted(line, Encodings.fault(bytes)));
      }
      if (chars.position() == 0) {
        if (ended) {
          chars.flip();
          return false;
        }
        fill();
      }
    }
    chars.flip();
    countLines();
    return true;
  }

  /** Detects other encodings from the leading bytes, and skips a byte-order mark. */
  private void begin() throws IOException {
    while (!ended && bytes.remaining() < Encodings.HEAD) {
      fill();
    }
    begun = true;
    var other = Encodings.other(bytes);
    if (other.isPresent()) {
      throw new NotUtf8Exception(Encodings.saveAs(other.get()));
    }
    if (Encodings.starts(bytes, MARK)) {
      bytes.position(bytes.position() + MARK.length);
    }
  }

  private void fill() throws IOException {
    bytes.compact();
    int read = in.read(bytes.array(), bytes.position(), bytes.remaining());
    if (read < 0) {
      ended = true;
    } else {
      bytes.position(bytes.position() + read);
    }
    bytes.flip();
  }

  private void countLines() {
    char[] all = chars.array();
    for (int i = 0; i < chars.limit(); i++) {
      if (all[i] == '\n') {
        line++;
      }
    }
  }
}

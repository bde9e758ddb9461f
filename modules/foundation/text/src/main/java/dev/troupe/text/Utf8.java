package dev.troupe.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes UTF-8 strictly. A leading byte-order mark is removed. Malformed input is rejected, never
 * replaced.
 */
public final class Utf8 {

  private static final Pattern CR_ALONE = Pattern.compile("\\r[^\\n]");

  private Utf8() {}

  /**
   * Reads a text file whose lines end with LF or CRLF. A lone CR is rejected, because most parsers
   * do not treat it as a line ending, so a comment would hide the lines after it.
   *
   * @throws NotUtf8Exception with the position of the error and the probable encoding
   */
  public static String read(Path file) throws IOException {
    String text = decode(Files.readAllBytes(file));
    Matcher end = CR_ALONE.matcher(text);
    if (end.find()) {
      long line = text.substring(0, end.start()).lines().count();
      throw new NotUtf8Exception(
          "line %d ends with a carriage return alone, as on old Macs. Save it with line feeds"
              .formatted(Math.max(1, line)));
    }
    return text;
  }

  /**
   * Decodes the bytes.
   *
   * @throws NotUtf8Exception with the position of the error and the probable encoding
   */
  public static String decode(byte[] bytes) throws NotUtf8Exception {
    if (isPrintableAscii(bytes)) {
      return new String(bytes, StandardCharsets.US_ASCII); // without the reader's buffers
    }
    var text = new StringWriter(bytes.length);
    try {
      reader(new ByteArrayInputStream(bytes)).transferTo(text);
    } catch (NotUtf8Exception e) {
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("reading from memory cannot fail", e);
    }
    return text.toString();
  }

  private static boolean isPrintableAscii(byte[] bytes) {
    for (byte next : bytes) {
      if (next < ' ') {
        return false;
      }
    }
    return true;
  }

  /**
   * Decodes an embedded string, such as a key in a URL. A leading byte-order mark is kept.
   *
   * @throws NotUtf8Exception with the invalid byte and the character that it probably stands for
   */
  public static String word(byte[] bytes) throws NotUtf8Exception {
    var left = ByteBuffer.wrap(bytes);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(left).toString();
    } catch (CharacterCodingException e) {
      throw new NotUtf8Exception(Encodings.fault(left));
    }
  }

  /**
   * Returns a reader that throws {@link NotUtf8Exception} when it reaches malformed input.
   *
   * @param in closed when the reader is closed
   */
  public static Reader reader(InputStream in) {
    return new Utf8Reader(in);
  }
}

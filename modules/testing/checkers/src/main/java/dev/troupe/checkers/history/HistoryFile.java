package dev.troupe.checkers.history;

import dev.troupe.text.NotUtf8Exception;
import dev.troupe.text.Texts;
import dev.troupe.text.Utf8;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A history read from UTF-8 text in one of three {@link Format}s. Troupe's own has one JSON object
 * per line, in order:
 *
 * <pre>
 * {"index":0,"time":123,"process":3,"type":"invoke","f":"submit","value":{"invoice":"c1/17"}}
 * {"index":1,"time":456,"process":3,"type":"unknown","f":"submit","error":"no answer within 2 s"}
 * </pre>
 *
 * {@code value} and {@code error} are optional. Files of other tools may have further fields, and
 * may lack index and time, which are then filled in. Jepsen's {@code info} means unknown, and the
 * operations of its nemesis are skipped. Colour codes and unusual whitespace from a terminal or a
 * web page are ignored.
 *
 * @param history the clients' operations
 * @param format the format of the text
 * @param lines the first line of each operation, from 1
 * @param nemesis the number of skipped operations of the nemesis
 * @param other the number of log lines that are not operations
 * @param absent the number of indices that the text skips, which are missing operations
 */
public record HistoryFile(
    History history, Format format, List<Integer> lines, int nemesis, int other, long absent) {

  /** The number of leading characters from which the format is detected. */
  private static final int HEAD = 1 << 16;

  public HistoryFile {
    lines = lines instanceof LineNumbers ? lines : List.copyOf(lines);
  }

  /** Creates a result for a file without missing operations. */
  public HistoryFile(History history, Format format, List<Integer> lines, int nemesis, int other) {
    this(history, format, lines, nemesis, other, 0);
  }

  /**
   * Reads a file, detecting its format from the content.
   *
   * @throws HistoryException if it is malformed; the message names the file, the line and the
   *     remedy
   */
  public static HistoryFile read(Path file) {
    return read(file, Optional.empty());
  }

  /**
   * Reads a file.
   *
   * @param format empty to detect it from the content
   * @throws HistoryException if it is malformed; the message names the file, the line and the
   *     remedy
   */
  public static HistoryFile read(Path file, Optional<Format> format) {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, file.toString(), format);
    } catch (NoSuchFileException e) {
      throw new HistoryException(
          "%s: there is no such file. Name a history that a run has written.".formatted(file), e);
    } catch (IOException e) {
      throw unreadable(file.toString(), e);
    }
  }

  /**
   * Reads a stream to its end. The caller closes it.
   *
   * @param name the stream's name in error messages
   * @param format empty to detect it from the content
   * @throws HistoryException if it is malformed; the message names the line and the remedy
   */
  public static HistoryFile read(InputStream in, String name, Optional<Format> format) {
    try {
      var chars = new BufferedReader(new AnsiFilter(Utf8.reader(in)), HEAD);
      String head = head(chars);
      HistoryFile file = read(chars, name, format.orElseGet(() -> Format.of(head)));
      if (file.history().operations().isEmpty()) {
        throw new HistoryException(
            "%s holds no operation of a client%s. %s. Looked for %s. If it is written otherwise, name its format."
                .formatted(name, file.left(), begin(head), file.format().looks()));
      }
      return file;
    } catch (NotUtf8Exception e) {
      throw new HistoryException("%s is no text in UTF-8: %s.".formatted(name, e.getMessage()), e);
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  /** Peeks at the first characters without consuming them. */
  private static String head(Reader chars) throws IOException {
    char[] head = new char[HEAD];
    int size = 0;
    chars.mark(HEAD);
    for (int read = 0; read >= 0 && size < HEAD; size += Math.max(read, 0)) {
      read = chars.read(head, size, HEAD - size);
    }
    chars.reset();
    return new String(head, 0, size);
  }

  private static HistoryFile read(Reader in, String name, Format format) throws IOException {
    HistoryBuilder into = new HistoryBuilder(format);
    Source source =
        switch (format) {
          case JSON -> new JsonHistory(in);
          case EDN -> new EdnHistory(in);
          case LOG -> new LogLines(in);
        };
    try {
      source.read(into);
    } catch (HistoryException e) {
      throw new HistoryException(
          "%s, line %d: %s. %s".formatted(name, source.line(), e.getMessage(), remedy(source)), e);
    }
    return into.file();
  }

  private static String begin(String head) {
    return head.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .findFirst()
        .map(line -> "It begins with '%s'".formatted(Texts.cut(line, 60)))
        .orElse("It is empty");
  }

  /** Describes the ignored lines, such as {@code " (12 of the nemesis left out)"}; may be empty. */
  private String left() {
    return nemesis + other == 0
        ? ""
        : " (%d of the nemesis, %d other lines)".formatted(nemesis, other);
  }

  private static String remedy(Source source) throws IOException {
    return source.isCut()
        ? "The text ends there: if the recorder was killed while writing it, delete the line."
        : "Fix the line, or the program that wrote it.";
  }

  private static HistoryException unreadable(String name, IOException e) {
    return new HistoryException(
        "%s cannot be read: %s. Check the path and its permissions."
            .formatted(name, e.getMessage()),
        e);
  }
}

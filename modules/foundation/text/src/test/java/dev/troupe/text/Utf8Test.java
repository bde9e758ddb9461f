package dev.troupe.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Utf8Test {

  private static final String TEXT = "data = Träger-Daten\nort = Köln 🎃\n";

  @Test
  void aByteOrderMarkIsNoPartOfTheText() throws IOException {
    assertThat(Utf8.decode(("\ufeff" + TEXT).getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
    assertThat(Utf8.decode("a\ufeffb".getBytes(StandardCharsets.UTF_8))).isEqualTo("a\ufeffb");
    assertThat(Utf8.decode(new byte[0])).isEmpty();
  }

  @Test
  void anotherEncodingIsRefusedByItsName() {
    refused(
        TEXT.getBytes(Charset.forName("windows-1252")), "0xE4", "line 1", "'ä'", "Windows-1252");
    for (String name : new String[] {"UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32", "UTF-32LE"}) {
      refused(TEXT.getBytes(Charset.forName(name)), name.substring(0, 5), "Save it as UTF-8");
    }
    refused("\ufeffa".getBytes(StandardCharsets.UTF_16LE), "UTF-16");
    refused(new byte[] {0x1f, (byte) 0x8b, 8, 0}, "gzip");
  }

  /** A comment would extend to the end of the file and hide all settings. */
  @Test
  void aFileWhoseLinesEndAsOnOldMacsIsRefused(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("node.conf");
    Files.writeString(file, "\ufeff# mine\r\n" + TEXT);
    assertThat(Utf8.read(file)).isEqualTo("# mine\r\n" + TEXT);
    Files.writeString(file, "a = 1\r\n# mine\rb = 2\r");
    assertThatExceptionOfType(NotUtf8Exception.class)
        .isThrownBy(() -> Utf8.read(file))
        .withMessageContainingAll("line 2 ends with", "Save it with line feeds");
  }

  @Test
  void errorReportsWhereTheInputStopsBeingUtf8() {
    byte[] cut = ("\n".repeat(100_000) + "ö").getBytes(StandardCharsets.UTF_8);
    refused(Arrays.copyOf(cut, cut.length - 1), "line 100001", "0xC3");
  }

  @Test
  void everyByteOfAWordCounts() throws IOException {
    for (String word : new String[] {"", "\ufeffk", "k", "\0\0", "ö🎃"}) {
      assertThat(Utf8.word(word.getBytes(StandardCharsets.UTF_8))).isEqualTo(word);
    }
    assertThatExceptionOfType(NotUtf8Exception.class)
        .isThrownBy(() -> Utf8.word("Köln".getBytes(StandardCharsets.ISO_8859_1)))
        .withMessageContainingAll("0xF6", "'ö'");
  }

  /** Compares with Java's decoder, for any chunking of the stream. */
  @Test
  void decodingReturnsTheEncodedText() throws IOException {
    var random = new SplittableRandom(1);
    for (int i = 0; i < 2_000; i++) {
      int[] points =
          random
              .ints(random.nextInt(200), 1, 0x2ffff)
              .filter(c -> c < 0xd800 || c > 0xdfff)
              .toArray();
      String text = new String(points, 0, points.length);
      byte[] bytes = ("x" + text).getBytes(StandardCharsets.UTF_8);
      var read = new StringWriter();
      try (var reader = Utf8.reader(inPieces(bytes, random))) {
        reader.transferTo(read);
      }
      assertThat(read).hasToString("x" + text);
    }
  }

  @Tag("slow")
  @Test
  void noBytesAreReadAsOtherLettersThanTheyAre() {
    var random = new SplittableRandom(2);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = new byte[random.nextInt(12)];
      random.nextBytes(bytes);
      try {
        String text = Utf8.decode(bytes);
        assertThat(text.getBytes(StandardCharsets.UTF_8)).isEqualTo(bytes);
      } catch (NotUtf8Exception e) {
        assertThat(e).hasMessageContaining("UTF-8");
      }
    }
  }

  private static InputStream inPieces(byte[] bytes, SplittableRandom random) {
    return new ByteArrayInputStream(bytes) {
      @Override
      public synchronized int read(byte[] to, int offset, int length) {
        return super.read(to, offset, Math.min(length, 1 + random.nextInt(100)));
      }
    };
  }

  private static void refused(byte[] bytes, String... named) {
    assertThatExceptionOfType(NotUtf8Exception.class)
        .isThrownBy(() -> Utf8.decode(bytes))
        .withMessageContainingAll(named);
  }
}

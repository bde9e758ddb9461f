package dev.troupe.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TextsTest {

  @Test
  void unpairedSurrogateIsReportedWithItsPosition() {
    assertThat(Texts.whole("customer", "J🎃")).isEqualTo("J🎃");
    for (String half : new String[] {"J\ud83c", "J\udf83", "J\ud83cx", "J\udf83\ud83c"}) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Texts.whole("customer", half))
          .withMessageContainingAll("customer: ", "character 2", "send the whole character");
    }
  }

  /** Compares with Java's encoder, which replaces what it cannot encode with a question mark. */
  @Test
  void wellFormedStringSurvivesARoundTrip() {
    var random = new SplittableRandom(1);
    char[] some = {'a', '?', '\0', 'é', '\ud83c', '\udf83', '\ud83d', '\udfff', '\uffff'};
    for (int i = 0; i < 10_000; i++) {
      var text = new StringBuilder();
      for (int length = random.nextInt(6); length > 0; length--) {
        text.append(some[random.nextInt(some.length)]);
      }
      byte[] written = text.toString().getBytes(StandardCharsets.UTF_8);
      assertThat(Texts.fault(text.toString()).isEmpty())
          .as("%s", text)
          .isEqualTo(new String(written, StandardCharsets.UTF_8).contentEquals(text));
    }
  }

  @Test
  void truncationDoesNotSplitACharacter() {
    assertThat(Texts.cut("abcd", 4)).isEqualTo("abcd");
    assertThat(Texts.cut("abcde", 4)).isEqualTo("abc…");
    assertThat(Texts.cut("ab🎃de", 4)).isEqualTo("ab…");
    assertThat(Texts.cut("a🎃cde", 4)).isEqualTo("a🎃…");
    assertThat(Texts.cut("a\ud83cc", 4)).isEqualTo("a?c");
  }
}

package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.core.DifficultKeys;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FactsTest {

  private final Facts facts = Facts.of("item", "book").with("count", 2);

  @Test
  void missingEntryIsNamed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> facts.text("card"))
        .withMessageContainingAll("'card'", "[count, item]");
  }

  @Test
  void malformedNumberIsNamed() {
    assertThat(facts.number("count")).isEqualTo(2);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> facts.number("item"))
        .withMessageContainingAll("'item'", "'book'");
  }

  @Test
  void tooManyOrTooLongAreRefusedWithTheBound() {
    assertThat(Facts.of("x", "y".repeat(Facts.MOST_BYTES - 1)).text("x")).hasSize(65_535);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Facts.of("x", "y".repeat(Facts.MOST_BYTES)))
        .withMessageContaining("65536");
    assertThatIllegalArgumentException().isThrownBy(() -> Facts.of("x", "é".repeat(32_768)));
    var many = new TreeMap<String, String>();
    for (int i = 0; i < Facts.MOST_ENTRIES; i++) {
      many.put("x" + i, "");
    }
    var full = new Facts(many);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> full.with("one", "more"))
        .withMessageContaining("64");
  }

  @Test
  void entriesAreImmutable() {
    var mine = new TreeMap<>(facts.entries());
    var copy = new Facts(mine);
    mine.put("item", "lamp");
    assertThat(copy.text("item")).isEqualTo("book");
    assertThat(facts.with("item", "lamp").text("item")).isEqualTo("lamp");
    assertThat(facts.text("item")).isEqualTo("book");
  }

  /** A parser's table of field names outlives one message, so the names of many sagas add up. */
  @Test
  void longestNameAndManySimilarNamesReadBack() {
    DifficultKeys.assertReadBack(
        DifficultKeys.to("").keySet().stream()
            .map(name -> Facts.of(name.substring(0, Math.min(name.length(), Facts.MOST_BYTES)), ""))
            .toArray(Facts[]::new));
  }
}

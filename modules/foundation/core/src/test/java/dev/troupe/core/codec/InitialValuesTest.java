package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new field of a state gets its initial value, and a field that was cleared never does. */
class InitialValuesTest {
  private static final ObjectMapper MAPPER =
      Mappers.lossless(
          new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));

  record Stock(int sold) {}

  record Noted(int sold, String note) {}

  record Counted(int sold, int returned) {}

  record Bank(Map<String, Long> accounts) {}

  record Wallet(BigDecimal total) {
    Wallet {
      total = Objects.requireNonNullElse(total, BigDecimal.ZERO);
    }
  }

  record Customer(Wallet wallet) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Validated(long cents, String coupon, String currency, int level) {
    Validated {
      Objects.requireNonNull(currency);
    }
  }

  private static <T> Codec<T> codec(T initial) {
    return new Codec<>(
        MAPPER,
        MAPPER.constructType(initial.getClass()),
        Codec.Use.EXACT,
        Migrations.NONE,
        Optional.of(initial));
  }

  private static <T> T read(String json, T initial) {
    return codec(initial).decode(json).value();
  }

  @Test
  void newFieldIsReadBesideThatOfARevertedReleaseWhichIsKept() {
    var read = codec(new Noted(0, "none")).decode("{\"sold\":5,\"reserved\":2}\t");

    assertThat(read.value()).isEqualTo(new Noted(5, "none"));
    assertThat(read.replaceWith(read.value()).json()).contains("\"reserved\":2");
  }

  @Test
  void missingNumberGetsItsInitialValueOnlyIfTheLastWriterUsedNoOtherNumber() {
    String stored = "{\"sold\":5,\"reserved\":2}\t";
    String rolledBack = codec(new Stock(0)).decode(stored).replaceWith(new Stock(6)).json();

    assertThatThrownBy(() -> read(stored, new Counted(0, 0)))
        .hasMessageContainingAll("Counted.returned", "'reserved'");
    assertThat(read(rolledBack, new Counted(0, 0))).isEqualTo(new Counted(6, 0));
  }

  @Test
  void revertedNumberThatEqualsTheNewDefaultStopsNothing() {
    assertThat(read("{\"sold\":5,\"bonus\":0}\t", new Counted(0, 0))).isEqualTo(new Counted(5, 0));
    assertThatThrownBy(() -> read("{\"sold\":5,\"bonus\":0}\t", new Counted(0, 9)))
        .hasMessageContaining("'bonus'");
  }

  @Test
  void listThatARollbackHasCarriedDoesNotStopANewList() {
    record Mailing(int sold, List<Long> notified) {}
    String stored = "{\"sold\":5,\"audited\":[7]}\t";
    String rolledBack = codec(new Stock(0)).decode(stored).replaceWith(new Stock(6)).json();

    assertThat(read(rolledBack, new Mailing(0, List.of()))).isEqualTo(new Mailing(6, List.of()));
  }

  @Test
  void unknownListOfNumbersDoesNotStopANewListOfTexts() {
    record Tagged(List<String> tags) {}
    var empty = new Tagged(List.of());

    assertThat(read("{\"audited\":[7]}\t", empty)).isEqualTo(empty);
  }

  @Test
  void renamedListOfAmountsDoesNotStartEmpty() {
    record Line(long cents) {}
    record Cart(List<Line> items) {}
    record Account(List<BigDecimal> credits) {}
    record Cents(List<Long> credits) {}

    assertThatThrownBy(() -> read("{\"lines\":[{\"cents\":900}]}\t", new Cart(List.of())))
        .hasMessageContainingAll("Cart.items", "'lines'");
    assertThatThrownBy(() -> read("{\"deposits\":[9.50]}\t", new Account(List.of())))
        .hasMessageContainingAll("Account.credits", "'deposits'");
    assertThatThrownBy(() -> read("{\"deposits\":[950]}\t", new Cents(List.of())))
        .hasMessageContainingAll("Cents.credits", "'deposits'");
  }

  @Test
  void renamedMapOfAmountsDoesNotStartEmpty() {
    var empty = new Bank(Map.of());

    assertThatThrownBy(() -> read("{\"balances\":{\"ann\":50}}\t", empty))
        .hasMessageContainingAll("Bank.accounts", "'balances'");
    assertThat(read("{\"reserved\":2}\t", empty)).isEqualTo(empty);
  }

  @Test
  void renamedAmountDoesNotGetTheDefaultOfItsClass() {
    var initial = new Customer(new Wallet(BigDecimal.ZERO));

    assertThatThrownBy(() -> read("{\"wallet\":{\"amount\":50}}\t", initial))
        .hasMessageContainingAll("Wallet.total", "'amount'");
  }

  @Test
  void newFieldThatTheConstructorRequiresDoesNotRestoreAnOmittedOne() {
    assertThat(read("{\"cents\":1000}", new Validated(0, "WELCOME", "EUR", 3)))
        .isEqualTo(new Validated(1000, null, "EUR", 3));
  }
}

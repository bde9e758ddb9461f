package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another build must not merge a map's entries, or drop a field of their keys and values. */
class ChangedEntriesTest {
  private static final ObjectMapper MAPPER =
      Mappers.lossless(
          new ObjectMapper()
              .registerModule(new JavaTimeModule())
              .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));

  private static <T> Codec<T> codec(Class<T> type) {
    return new Codec<>(
        MAPPER, MAPPER.constructType(type), Codec.Use.COPIED, Migrations.NONE, Optional.empty());
  }

  record Pocket(String currency, String region) {}

  record Pockets(Map<Pocket, Long> cents) {}

  @JsonIgnoreProperties("region")
  record Global(String currency) {}

  record Globals(Map<Global, Long> cents) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Lenient(String currency) {}

  record Lenients(Map<Lenient, Long> cents) {}

  private static String with(Pocket second) {
    return codec(Pockets.class)
        .encode(new Pockets(Map.of(new Pocket("EUR", "de"), 100L, second, 7L)))
        .json();
  }

  @Test
  void keyCanDropAFieldUnlessThatMergesEntries() {
    assertThat(codec(Globals.class).decode(with(new Pocket("CHF", "ch"))).value().cents())
        .isEqualTo(Map.of(new Global("EUR"), 100L, new Global("CHF"), 7L));
    assertThatThrownBy(() -> codec(Globals.class).decode(with(new Pocket("EUR", "fr"))))
        .hasMessageContaining("Globals.cents has stored keys that are equal in this build");
  }

  @Test
  void unknownFieldOfAKeyIsNeverIgnored() {
    assertThatThrownBy(() -> codec(Lenients.class).decode(with(new Pocket("CHF", "ch"))))
        .hasMessageContaining("region");
  }

  enum Unit {
    @JsonAlias("eur")
    EUR
  }

  record ByAlias(Map<Unit, Long> cents) {}

  record Code(String text) {
    Code {
      text = text.toUpperCase(Locale.ROOT);
    }
  }

  record ByCode(Map<Code, Long> cents) {}

  record ByComparator(Map<String, Long> cents) {
    ByComparator {
      var copy = new TreeMap<String, Long>(String.CASE_INSENSITIVE_ORDER);
      copy.putAll(cents);
      cents = copy;
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {ByAlias.class, ByCode.class, ByComparator.class})
  void keysThatHaveBecomeEqualStopTheRead(Class<?> type) {
    assertThatThrownBy(() -> codec(type).decode("{\"cents\":{\"eur\":100,\"EUR\":7}}\t"))
        .hasMessageContaining("stored keys that are equal");
  }

  record Pruned(Map<String, Long> cents) {
    Pruned {
      cents = new TreeMap<>(cents);
      cents.values().removeIf(it -> it == 0);
    }
  }

  @Test
  void constructorCanRemoveEntries() {
    assertThat(codec(Pruned.class).decode("{\"cents\":{\"CHF\":0,\"EUR\":7}}\t").value().cents())
        .isEqualTo(Map.of("EUR", 7L));
  }

  record ByZone(Map<ZoneId, Long> cents) {
    ByZone {
      cents = new LinkedHashMap<>(cents);
      cents.values().removeIf(it -> it == 0);
    }
  }

  @Test
  void constructorCanRemoveEntriesWhoseKeysHaveAnAbstractType() {
    String json = "{\"cents\":{\"UTC\":0,\"Europe/Rome\":7}}\t";
    assertThat(codec(ByZone.class).decode(json).value().cents())
        .isEqualTo(Map.of(ZoneId.of("Europe/Rome"), 7L));
  }

  record Account(String bank, String number) {
    @JsonProperty
    String display() {
      return bank + "/" + number;
    }
  }

  record Accounts(Map<Account, Long> cents) {}

  @Test
  void keyCanHaveAComputedProperty() {
    var value = new Accounts(Map.of(new Account("a", "1"), 7L));
    assertThat(codec(Accounts.class).encode(value).value()).isEqualTo(value);
  }

  interface Stored {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  @JsonSubTypes({@JsonSubTypes.Type(Authorized.class), @JsonSubTypes.Type(Captured.class)})
  sealed interface Payment extends Stored {}

  record Authorized(long cents) implements Payment {}

  record Captured(long cents) implements Payment {}

  record Total(long cents) implements Stored {}

  record Payments(Map<String, Payment> byId, Total total) {}

  private static final String NEWER = "{\"@type\":\"Authorized\",\"cents\":5,\"reference\":\"r1\"}";

  @Test
  void recordWithAnUnknownFieldCanBeDeletedButCannotChangeItsSubtype() {
    var stored =
        codec(Payments.class).decode("{\"byId\":{\"p\":%s},\"total\":null}\t".formatted(NEWER));
    var deleted = new Payments(Map.of(), new Total(5));
    assertThat(stored.replaceWith(deleted).value()).isEqualTo(deleted);
    assertThatThrownBy(() -> stored.replaceWith(new Payments(Map.of("p", new Captured(5)), null)))
        .hasMessageContaining("would lose the stored field Authorized.reference");
    assertThatThrownBy(() -> codec(Payment.class).decode(NEWER + "\t").replaceWith(new Captured(5)))
        .hasMessageContaining("would lose the stored field Authorized.reference");
  }
}

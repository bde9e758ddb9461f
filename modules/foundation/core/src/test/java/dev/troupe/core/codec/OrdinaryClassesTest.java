package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.codec.CodecPropertyTest.ToCents;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** What applications declare on their classes, and what earlier releases have stored for them. */
class OrdinaryClassesTest {
  record Cart(long price, List<Integer> counts) {}

  record Basket(long price, List<Integer> counts) {}

  record Price(long cents) {
    public boolean isFree() {
      return cents == 0;
    }

    @JsonProperty
    public long getEuros() {
      return cents / 100;
    }
  }

  record Flat(String city, int floor) {
    public boolean isDomestic() {
      return true;
    }
  }

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(
              "%s.\"%3$s\" = \"%4$s\"\n%s.\"%3$s\" = 1\n%1$s.\"%5$s\" = \"%4$s\""
                  .formatted(
                      Migrations.SETTING,
                      Migrations.UNMARKED,
                      Cart.class.getName(),
                      ToCents.class.getName(),
                      Basket.class.getName())));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static <T> JsonValues<T> of(Class<T> type) {
    return JsonValues.of(KIT.system(), type);
  }

  @Test
  void settingStatesTheVersionOfUnmarkedValues() {
    assertThat(of(Cart.class).read("{\"price\":5,\"counts\":[0,1]}"))
        .isEqualTo(new Cart(500, List.of(1)));
  }

  @Test
  void keyThatReadsBackFromItsTextKeepsThatForm() {
    record Sku(String code) {
      @Override
      public String toString() {
        return code;
      }
    }
    record Stock(Map<Sku, Integer> counts) {}
    var stock = new Stock(Map.of(new Sku("anvil"), 1));
    var odd = new Stock(Map.of(new Sku("{\"code\":\"rope\"}"), 1));

    assertThat(of(Stock.class).write(stock)).startsWith("{\"counts\":{\"anvil\":1}}");
    assertThat(of(Stock.class).read("{\"counts\":{\"anvil\":1}}")).isEqualTo(stock);
    assertThat(of(Stock.class).read(of(Stock.class).write(odd))).isEqualTo(odd);
  }

  @Test
  void valueThatWouldReadBackDifferentlyIsRejected() {
    record Line(String item) {}
    record Untyped(Object value) {}

    assertThatThrownBy(() -> of(Untyped.class).write(new Untyped(new Line("anvil"))))
        .isInstanceOf(RejectedException.class)
        .hasMessageContainingAll("Untyped.value", "declare its type");
    assertThatThrownBy(() -> of(Untyped.class).write(new Untyped(Map.of(new Line("anvil"), 1))))
        .hasMessageContaining("has keys of");
  }

  @Test
  void declaredFormatsIgnoredFieldsAndTreesAreAccepted() {
    record Event(
        @JsonFormat(pattern = "yyyy-MM-dd HH:mm") LocalDateTime at,
        @JsonIgnore String secret,
        JsonNode body) {}
    var at = LocalDateTime.parse("2027-01-01T10:00");
    var body = JsonNodeFactory.instance.objectNode().put("cents", 5L);

    Event read = of(Event.class).read(of(Event.class).write(new Event(at.plusNanos(1), "x", body)));

    assertThat(read.at()).isEqualTo(at);
    assertThat(read.body()).hasToString("{\"cents\":5}");
  }

  @Test
  void helperMethodIsWrittenOnlyIfAnnotatedAndItsStoredResultIsNoLoss() {
    assertThat(of(Price.class).write(new Price(500))).startsWith("{\"cents\":500,\"euros\":5}");
    assertThat(of(Price.class).codec().asInEarlierReleases(new Price(0)))
        .contains("\"free\":true")
        .endsWith("}");
    assertThat(of(Price.class).readOfAnyBuild("{\"cents\":0,\"free\":true}").isFree()).isTrue();
  }

  @Test
  void unwrappedFieldsCountAsThoseOfTheEnclosingClass() {
    record Customer(String id, @JsonUnwrapped(prefix = "a_") Flat address) {}
    String stored = "{\"id\":\"1\",\"a_city\":\"Oslo\"%s}";

    assertThat(
            of(Customer.class)
                .readOfAnyBuild(stored.formatted(",\"a_floor\":2,\"a_domestic\":true")))
        .isEqualTo(new Customer("1", new Flat("Oslo", 2)));
    assertThatThrownBy(() -> of(Customer.class).read(stored.formatted("")))
        .hasMessageContaining("Customer.a_floor would get a value that was never stored");
  }

  @Test
  void migrationThatThrowsProvesNothingAboutAnUnmarkedValue() {
    assertThatThrownBy(() -> of(Basket.class).read("{\"price\":5}"))
        .hasMessageContaining(Migrations.UNMARKED);
  }

  @Test
  void classThatIgnoresUnknownFieldsIsReadButKeepsThem() {
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Address(String city) {}
    String order = "{\"city\":\"Oslo\",\"cents\":5}";

    assertThat(of(Address.class).readOfAnyBuild(order).city()).isEqualTo("Oslo");
    assertThat(of(Address.class).updateOfAnyBuild(order, it -> it)).startsWith(order);
  }
}

package dev.troupe.core.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.extension.JsonValues.UnreadableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class JsonValuesTest {
  record Stock(int available) {}

  record Migrated(int available) {}

  public static final class Rename extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      return ((ObjectNode) json).set("available", ((ObjectNode) json).remove("left"));
    }
  }

  record Line(String item, int count) {}

  record Cart(List<Line> lines) {}

  record Untyped(Map<String, Object> values) {}

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(
              "pekko.serialization.jackson.migrations { \"%s\" = \"%s\", \"%s\" = \"%s\" }"
                  .formatted(
                      Migrated.class.getName(),
                      Rename.class.getName(),
                      Price.class.getName(),
                      AddCurrency.class.getName())));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static <T> JsonValues<T> of(Class<T> type) {
    return JsonValues.of(KIT.system(), type);
  }

  private static <T> T roundTrip(Class<T> type, T value) {
    return of(type).read(of(type).write(value));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static String version1(String text) {
    return json(text) + Codec.VERSION_1;
  }

  @Test
  void declaredJdkTypesReturnAsWritten() {
    record All(
        Set<String> set,
        ZonedDateTime zoned,
        OffsetDateTime offset,
        Instant instant,
        BigDecimal price,
        double zero,
        float third,
        Map<LocalDate, Optional<Long>> map) {}
    var value =
        new All(
            new LinkedHashSet<>(List.of("z", "a", "m")),
            ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"),
            OffsetDateTime.parse("2026-01-01T00:00-03:30"),
            Instant.ofEpochSecond(1, 1),
            new BigDecimal("12345678901234567890.10"),
            -0.0,
            1f / 3,
            Map.of(LocalDate.EPOCH, Optional.of(1L)));

    assertThat(roundTrip(All.class, value)).isEqualTo(value).hasToString(value.toString());
    assertThat(of(All.class).write(value)).doesNotContain("@troupe");
  }

  @Test
  void jdkValuesDeclaredAsObjectReturnAsWritten() {
    var random = new Random(1);
    for (int i = 0; i < 300; i++) {
      var value = new Untyped(Map.of("@troupe", anyValue(random, 3)));
      assertThat(roundTrip(Untyped.class, value)).isEqualTo(value);
    }
  }

  private static Object anyValue(Random random, int depth) {
    List<Object> scalars =
        List.of(
            1,
            2L,
            (short) 3,
            1.5f,
            0.1,
            Double.NaN,
            'c',
            "text",
            true,
            new BigDecimal("1.10"),
            new BigDecimal("1.5"),
            BigInteger.TEN,
            new UUID(1, 2),
            Instant.EPOCH,
            Duration.ofNanos(1));
    return switch (depth == 0 ? 0 : random.nextInt(4)) {
      case 0 -> scalars.get(random.nextInt(scalars.size()));
      case 1 -> List.of(anyValue(random, depth - 1), anyValue(random, depth - 1));
      case 2 -> Set.of(anyValue(random, depth - 1));
      default ->
          Map.of("a/~b", anyValue(random, depth - 1), "", anyValue(random, depth - 1), "0", 1L);
    };
  }

  @Test
  void jdkComparatorsAreKeptAndOthersAreRejected() {
    record Ranking(SortedSet<String> names, Map<String, Integer> scores) {}
    var scores = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
    scores.put("Ada", 1);
    var read =
        roundTrip(Ranking.class, new Ranking(new TreeSet<>(List.of("a", "b")).reversed(), scores));

    assertThat(read.names()).containsExactly("b", "a");
    assertThat(read.scores().get("ADA")).isOne();
    var byLength = new Ranking(new TreeSet<>(Comparator.comparing(String::length)), scores);
    assertThatThrownBy(() -> of(Ranking.class).write(byLength))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("Ranking.names would lose its comparator");
  }

  @Test
  void renamedFieldNeedsAMigrationWhichRunsOnce() {
    String old = json("{'left':500}");
    String next = of(Migrated.class).updateOfAnyBuild(old, it -> new Migrated(it.available + 1));

    assertThat(next).isEqualTo(json("{'available':501,'@troupe':{'version':2}}"));
    assertThat(of(Migrated.class).read(next).available).isEqualTo(501);
    assertThatThrownBy(() -> of(Stock.class).read(old))
        .hasMessageContainingAll("Stock.available", "'left'", "JacksonMigration");
    assertThatThrownBy(() -> of(Stock.class).readOfAnyBuild(next))
        .isInstanceOf(UnreadableException.class)
        .hasMessageContaining("version 2");
  }

  @Test
  void currentFormWithoutAVersionIsNotMigrated() {
    assertThat(of(Migrated.class).read(json("{'available':7}")).available).isEqualTo(7);
  }

  @Test
  void aliasesIgnoredFieldsAndOmittedDefaultsAreNoLoss() {
    @JsonIgnoreProperties("fax")
    record Declared(
        @JsonAlias("left") int available, @JsonInclude(JsonInclude.Include.NON_DEFAULT) int sold) {}

    assertThat(of(Declared.class).updateOfAnyBuild(json("{'left':5,'fax':'1'}"), it -> it))
        .isEqualTo(version1("{'available':5}"));
  }

  @Test
  void newFieldIsEmptyOrInitialButNeverAnInventedZero() {
    record Next(int limit, List<String> tags, Optional<String> note) {}
    var initial = new Next(9, List.of(), Optional.empty());

    assertThat(of(Next.class).read(json("{'limit':9}"))).isEqualTo(initial);
    assertThat(
            JsonValues.of(KIT.system(), Next.class, Optional.of(initial))
                .updateOfAnyBuild("{}", it -> it))
        .contains(":9");
    assertThatThrownBy(() -> of(Next.class).updateOfAnyBuild("{}", it -> it))
        .isInstanceOf(UnreadableException.class)
        .hasMessageContaining("Next.limit");
    assertThatThrownBy(() -> of(Next.class).read(json("{'limit':1.5}")))
        .hasMessageContaining("from 1.5 to 1");
  }

  @Test
  void unknownFieldsStayWithTheirObjectsOrTheWriteFails() {
    String a = "{'item':'a','count':1,'gift':true}";
    String b = "{'item':'b','count':2,'gift':false}";
    String stored = json("{'lines':[%s,%s],'coupon':'X'}".formatted(a, b));
    var carts = of(Cart.class);

    assertThat(carts.updateOfAnyBuild(stored, it -> new Cart(it.lines.reversed())))
        .isEqualTo(version1("{'lines':[%s,%s],'coupon':'X'}".formatted(b, a)));
    assertThat(carts.updateOfAnyBuild(stored, it -> new Cart(it.lines.subList(1, 2))))
        .isEqualTo(version1("{'lines':[%s],'coupon':'X'}".formatted(b)));
    assertThatThrownBy(
            () -> carts.updateOfAnyBuild(stored, it -> new Cart(List.of(new Line("a", 5)))))
        .isInstanceOf(UnreadableException.class)
        .hasMessageContaining("Line.gift");
  }

  @Test
  void damagedJsonIsReadOrRejected() {
    String valid = of(Untyped.class).write(new Untyped(Map.of("a", List.of(1L, Set.of('c')))));
    var random = new Random(1);
    int rejected = 0;
    for (int i = 0; i < 2_000; i++) {
      var text = new StringBuilder(valid);
      text.setCharAt(random.nextInt(text.length()), valid.charAt(random.nextInt(text.length())));
      try {
        assertThat(of(Untyped.class).read(text.toString())).isNotNull();
      } catch (RejectedException expected) {
        rejected++;
      }
    }
    assertThat(rejected).isBetween(1, 1_999);
    assertThatThrownBy(() -> of(Untyped.class).read(valid.replace("lang.Long", "net.URL")))
        .hasMessageContaining("java.net.URL");
  }

  @Test
  void initialValueNeverReplacesAnEmptiedField() {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Access(List<String> admins) {}
    var access =
        JsonValues.of(KIT.system(), Access.class, Optional.of(new Access(List.of("root"))));
    var stocks = JsonValues.of(KIT.system(), Stock.class, Optional.of(new Stock(0)));
    String emptied = version1("{'available':1,'vouchers':[]}");

    assertThat(access.read(access.write(new Access(null))).admins).isEmpty();
    assertThat(stocks.updateOfAnyBuild(emptied, it -> it)).isEqualTo(emptied);
  }

  record Price(Number amount, String currency) {}

  public static final class AddCurrency extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      return ((ObjectNode) json).put("currency", json.get("amount").longValue() > 0 ? "EUR" : "");
    }
  }

  @Test
  void migrationSeesOrdinaryNodesAndOverwritesNoCurrentValue() {
    record Former(Number amount) {}

    assertThat(of(Price.class).read(of(Former.class).write(new Former(5L))))
        .isEqualTo(new Price(5L, "EUR"));
    assertThat(of(Price.class).read(json("{'amount':5}")).currency).isEqualTo("EUR");
    assertThatThrownBy(() -> of(Price.class).read(json("{'amount':5,'currency':'USD'}")))
        .hasMessageContaining("troupe.codec.unmarked-versions");
  }

  @Test
  void numbersOfOtherWritersKeepTheirTypeAndPrecision() {
    record Total(double sum) {}

    assertThat(of(Untyped.class).read(json("{'values':{'a':19.90}}")).values).containsValue(19.9);
    assertThatThrownBy(
            () -> of(Total.class).updateOfAnyBuild(json("{'sum':9007199254740993}"), it -> it))
        .hasMessageContaining("Total.sum");
  }
}

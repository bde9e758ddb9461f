package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.extension.Compatibility;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration does not apply to a class inside another value, and that does not go unnoticed. */
class NestedMigrationsTest {
  record Price(long amount) {}

  record Cart(Price total) {}

  record Catalog(Map<String, List<Optional<Price>>> prices) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  sealed interface Payment {}

  record Card(Price price) implements Payment {}

  record Order(Payment payment) {}

  /** Converts a price, or the price of a cart. */
  public static final class ToCents extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int from, JsonNode json) {
      var price = (ObjectNode) json.findParent("amount");
      price.put("amount", 100 * price.get("amount").asLong());
      return json;
    }
  }

  public static final class First extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 1;
    }

    @Override
    public JsonNode transform(int from, JsonNode json) {
      return json;
    }
  }

  private static String toCents(Class<?> type) {
    return "%s = \"%s\"\n"
        .formatted(Migrations.key(Migrations.SETTING, type), ToCents.class.getName());
  }

  private static LoggingNode migrating(Class<?>... types) {
    return new LoggingNode(
        Stream.of(types).map(NestedMigrationsTest::toCents).collect(Collectors.joining()));
  }

  @Test
  void eachTypeThatContainsAMigratedClassIsLoggedOnce() {
    try (var node = migrating(Price.class)) {
      List.of(Price.class, Cart.class, Cart.class, Catalog.class, Payment.class, Order.class)
          .forEach(node::values);

      assertThat(node.log)
          .hasSize(4)
          .allMatch(it -> it.startsWith("nested-migration") && it.contains(Price.class.getName()));
    }
  }

  @Test
  void migratedSubtypeIsLoggedOnlyWhereItIsNested() {
    try (var node = migrating(Card.class, Price.class)) {
      node.values(Payment.class);
      assertThat(node.log).isEmpty();

      node.values(Order.class);
      assertThat(node.log).anyMatch(it -> it.contains(Card.class.getName()));
    }
  }

  /** Release 0.6.0 stored this JSON both for 5 euros and, after the migration, for 5 cents. */
  @Test
  void valueThatWasStoredAfterTheMigrationIsStillRead() {
    try (var node = migrating(Price.class)) {
      assertThat(node.values(Cart.class).readOfAnyBuild("{\"total\":{\"amount\":5}}\t"))
          .isEqualTo(new Cart(new Price(5)));
    }
  }

  @Test
  void migrationOfTheWholeValueConvertsItsPartsWithoutAWarning() {
    try (var node = migrating(Price.class, Cart.class)) {
      assertThat(node.values(Cart.class).read("{\"total\":{\"amount\":5}}\t"))
          .isEqualTo(new Cart(new Price(500)));
      assertThat(node.log).isEmpty();
    }
  }

  @Test
  void migrationOfVersion1EndsTheWarningAndChangesNoValue() {
    String settings =
        "%s = \"%s\""
            .formatted(Migrations.key(Migrations.SETTING, Cart.class), First.class.getName());
    try (var node = new LoggingNode(settings + "\n" + toCents(Price.class))) {
      assertThat(node.values(Cart.class).write(new Cart(new Price(5))))
          .isEqualTo("{\"total\":{\"amount\":5}}\t");
      assertThat(node.log).isEmpty();
    }
  }

  @Test
  void newMigrationFailsTheCheckUntilTheEnclosingClassHasOneToo(@TempDir Path folder) {
    Path file = folder.resolve("types.txt");
    check(file);

    assertThatThrownBy(() -> check(file, Price.class))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(Cart.class.getName() + ".total is a " + Price.class.getName());
    check(file, Price.class, Cart.class);
  }

  @Test
  void migrationThatWasRecordedEarlierPassesTheCheck(@TempDir Path folder) {
    check(folder.resolve("types.txt"), Price.class);
    check(folder.resolve("types.txt"), Price.class);
  }

  private static void check(Path file, Class<?>... migrated) {
    try (var node = migrating(migrated)) {
      node.values(Price.class);
      node.values(Cart.class);
      Compatibility.check(node.system, file);
    }
  }
}

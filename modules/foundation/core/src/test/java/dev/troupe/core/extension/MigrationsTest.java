package dev.troupe.core.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A migration is applied once at most, wherever it is registered, and its output is checked. */
class MigrationsTest {
  enum Kind {
    GIFT
  }

  record Line(int count, Kind kind) {}

  record Voucher(String email, Instant expires, List<Line> lines) {}

  public static final class Rename extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int from, JsonNode json) {
      return ((ObjectNode) json).set("email", ((ObjectNode) json).remove("mail"));
    }
  }

  private ActorTestKit kit;

  private void start(String section, String more) {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                "pekko.serialization.jackson.%s.\"%s\" = \"%s\"\n%s"
                    .formatted(section, Voucher.class.getName(), Rename.class.getName(), more)));
  }

  private static String storedAs(int version) {
    return "troupe.codec.unmarked-versions.\"%s\" = %d".formatted(Voucher.class.getName(), version);
  }

  private JsonValues<Voucher> vouchers() {
    return JsonValues.of(kit.system(), Voucher.class);
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @ParameterizedTest
  @ValueSource(strings = {"jackson-json.migrations", "jackson-cbor.migrations"})
  void migrationOfABindingIsNotAppliedWithoutTheStoredVersion(
      String section, @TempDir Path folder) {
    start(section, "");

    Compatibility.check(kit.system(), folder.resolve("types.txt"), Voucher.class);
    assertThat(vouchers().read("{\"email\":\"a\"}\t").email()).isEqualTo("a");
  }

  @Test
  void migrationOfABindingIsAppliedOnce() {
    start("jackson-json.migrations", storedAs(1));

    assertThat(vouchers().read(vouchers().updateOfAnyBuild("{\"mail\":\"a\"}\t", it -> it)).email())
        .isEqualTo("a");
  }

  @Test
  void valueThatWasStoredWhileItsMigrationWasIgnoredKeepsItsForm() {
    start("jackson-json.migrations", storedAs(2));
    String stored = "{\"email\":\"a\",\"expires\":null,\"lines\":[]}\t";

    assertThat(vouchers().updateOfAnyBuild(stored, it -> it)).isEqualTo(stored);
  }

  @Test
  void fieldThatTheMigrationForgetsStopsTheRead() {
    start("migrations", "");

    assertThatThrownBy(() -> vouchers().read("{\"mail\":\"a\",\"expires\":1811808000000}\t"))
        .hasMessageContaining("Voucher.expires was stored with another type");
  }

  @ParameterizedTest
  @CsvSource({
    "= Instant, = required long, .expires changed from required long to Instant",
    ".expires, .ends, .ends was removed or renamed",
    "|GIFT, |FREE, .lines[].kind|FREE was removed or renamed",
    ".lines[].count = required int, '', .lines[].count is new"
  })
  void fieldThatTheMigrationForgetsFailsTheCheck(
      String now, String before, String message, @TempDir Path folder) throws IOException {
    start("migrations", "");
    Path file = folder.resolve("types.txt");
    Compatibility.check(kit.system(), file, Voucher.class);
    String covered =
        Files.readString(file).replace("version 2", "version 1").replace(".email", ".mail");

    Compatibility.check(kit.system(), Files.writeString(file, covered));
    Files.writeString(file, covered.replace(now, before));
    assertThatThrownBy(() -> Compatibility.check(kit.system(), file)).hasMessageContaining(message);
  }
}

package com.example.compatibility;

import static com.example.compatibility.Nodes.migration;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.compatibility.Prices.Charge;
import com.example.compatibility.Prices.Fee;
import com.example.compatibility.Prices.Price;
import com.example.compatibility.Prices.ToCents;
import com.example.compatibility.Prices.ToMills;
import com.example.compatibility.Prices.Unmigrated;
import com.example.compatibility.Prices.UnmigratedFee;
import dev.troupe.core.extension.Compatibility;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Troupe 0.5 ignored a migration that is registered only in the section of a binding. */
@Tag("slow")
class MigrationOfABindingTest {
  private static final String OF_JSON = "jackson-json.migrations";

  private static String storedAs(int version) {
    return "troupe.codec.unmarked-versions.\"%s\" = %d".formatted(Price.class.getName(), version);
  }

  @ParameterizedTest
  @ValueSource(strings = {OF_JSON, "jackson-cbor.migrations"})
  void valueIsReadUnmigratedWithOneWarning(String section) {
    try (var nodes = new Nodes(migration(section, Price.class, ToCents.class))) {
      nodes.put(Unmigrated.class, new Unmigrated(5));
      assertThat(nodes.get(Price.class)).isEqualTo(new Price(5));

      nodes.put(Price.class, new Price(7));
      assertThat(nodes.get(Price.class)).isEqualTo(new Price(7));
      assertThat(nodes.warnings(Price.class.getName()))
          .singleElement()
          .asString()
          .contains(section, "unmigrated", "troupe.codec.unmarked-versions");
    }
  }

  @Test
  void statedVersionAppliesTheMigrationWithoutAWarning() {
    try (var nodes = new Nodes(migration(OF_JSON, Price.class, ToCents.class) + storedAs(1))) {
      nodes.put(Unmigrated.class, new Unmigrated(5));

      assertThat(nodes.get(Price.class)).isEqualTo(new Price(500));
      assertThat(nodes.warnings(Price.class.getName())).isEmpty();
    }
  }

  @Test
  void valueThatWasWrittenBeforeTheVersionIsStatedIsNotMigratedAfterwards() {
    try (var nodes = new Nodes(migration(OF_JSON, Price.class, ToCents.class))) {
      nodes.put(Price.class, new Price(700));

      var node = nodes.sim.node("n1");
      node.configure(storedAs(1));
      node.crash();
      node.restart();
      nodes.sim.runFor(Duration.ofSeconds(10));

      assertThat(nodes.get(Price.class)).isEqualTo(new Price(700));
    }
  }

  @Test
  void migrationOfASupertypeDoesNotHideTheCommonOneOfItsSubtype() {
    try (var nodes =
        new Nodes(
            migration(OF_JSON, Charge.class, ToCents.class)
                + migration("migrations", Fee.class, ToCents.class))) {
      nodes.put(UnmigratedFee.class, new UnmigratedFee("fee", 5));

      assertThat(nodes.get(Charge.class)).isEqualTo(new Fee(500));
    }
  }

  @Test
  void migrationOfASubtypeYieldsToTheCommonOneOfItsSupertype() {
    try (var nodes =
        new Nodes(
            migration("migrations", Charge.class, ToCents.class)
                + migration(OF_JSON, Fee.class, ToMills.class))) {
      nodes.put(UnmigratedFee.class, new UnmigratedFee("fee", 5));

      assertThat(nodes.get(Charge.class)).isEqualTo(new Fee(500));
      assertThat(nodes.warnings(Fee.class.getName())).hasSize(1);
    }
  }

  @Test
  void checkDoesNotRelyOnAMigrationThatIsNotApplied(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("stored-types.txt");
    try (var nodes = new Nodes(migration(OF_JSON, Price.class, ToCents.class))) {
      nodes.put(Price.class, new Price(5));
      ActorSystem<?> system = nodes.await("n1", it -> completedStage(it));
      Compatibility.check(system, file);
      String earlier = Files.readString(file).replace("version 2", "version 1");
      Files.writeString(file, earlier.replace("required long", "String"));

      assertThatThrownBy(() -> Compatibility.check(system, file))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(".amount");
    }
  }
}

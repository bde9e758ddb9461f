package com.example.compatibility;

import static com.example.compatibility.Nodes.migration;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.compatibility.Prices.Price;
import com.example.compatibility.Prices.ToCents;
import com.example.compatibility.Prices.ToMills;
import com.example.compatibility.Prices.Unmigrated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class has a migration in the common section, and one in that of {@code jackson-json}. */
@Tag("slow")
class TwoMigrationsTest {
  private static Nodes start(Class<?> ofJson) {
    return new Nodes(
        migration("migrations", Price.class, ToCents.class)
            + migration("jackson-json.migrations", Price.class, ofJson));
  }

  @Test
  void commonMigrationAppliesWithOneWarningIfTheyDiffer() {
    try (var nodes = start(ToMills.class)) {
      nodes.put(Unmigrated.class, new Unmigrated(5));
      assertThat(nodes.get(Price.class)).isEqualTo(new Price(500));

      nodes.put(Price.class, new Price(700));
      assertThat(nodes.get(Price.class)).isEqualTo(new Price(700));
      assertThat(nodes.warnings(Price.class.getName()))
          .singleElement()
          .asString()
          .contains(ToCents.class.getName(), ToMills.class.getName());
    }
  }

  @Test
  void sameMigrationInBothAppliesWithoutAWarning() {
    try (var nodes = start(ToCents.class)) {
      nodes.put(Unmigrated.class, new Unmigrated(5));

      assertThat(nodes.get(Price.class)).isEqualTo(new Price(500));
      assertThat(nodes.warnings(Price.class.getName())).isEmpty();
    }
  }
}

package com.example.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A migration leaves the conversion of a field to Jackson. */
@Tag("slow")
class ConversionAfterMigrationTest {
  public static final class Unchanged extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      return json;
    }
  }

  record Text(String value) {}

  record Texts(List<String> value) {}

  record OldLine(int count, String article) {}

  record OldLines(List<OldLine> value) {}

  record Count(long value) {}

  record Flag(boolean value) {}

  record Day(LocalDate value) {}

  record Time(Instant value) {}

  record Ranking(List<Long> value) {
    Ranking {
      value = value.stream().sorted().toList();
    }
  }

  record Weights(List<Float> value) {
    Weights {
      value = value.stream().sorted().toList();
    }
  }

  record Days(List<LocalDate> value) {
    Days {
      value = value.stream().sorted().toList();
    }
  }

  record Line(int count, long article) {}

  record Order(List<Line> value) {
    Order {
      value = value.stream().sorted(Comparator.comparingLong(Line::article)).toList();
    }
  }

  record Basket(Set<Line> value) {
    Basket {
      value = new HashSet<>(value);
    }
  }

  private static Nodes start() {
    return new Nodes(
        Stream.of(
                Count.class,
                Flag.class,
                Day.class,
                Time.class,
                Ranking.class,
                Weights.class,
                Days.class,
                Order.class,
                Basket.class)
            .map(it -> Nodes.migration("migrations", it, Unchanged.class))
            .collect(joining()));
  }

  @Test
  void singleValueIsConvertedIfNothingIsLost() {
    try (var nodes = start()) {
      for (var it :
          List.of(
              Map.entry("42", new Count(42)),
              Map.entry("true", new Flag(true)),
              Map.entry("2026-03-04T00:00:00", new Day(LocalDate.of(2026, 3, 4))))) {
        nodes.put(Text.class, new Text(it.getKey()));
        assertThat(nodes.get(it.getValue().getClass())).isEqualTo(it.getValue());
      }
    }
  }

  @Test
  void elementsAreConvertedIfEachReadsBackInAnotherPlace() {
    try (var nodes = start()) {
      nodes.put(Texts.class, new Texts(List.of("10", "9", "100", "9")));
      assertThat(nodes.get(Ranking.class).value()).containsExactly(9L, 9L, 10L, 100L);

      nodes.put(OldLines.class, new OldLines(List.of(new OldLine(1, "10"), new OldLine(1, "1"))));
      assertThat(nodes.get(Order.class).value()).containsExactly(new Line(1, 1), new Line(1, 10));
      assertThat(nodes.get(Basket.class).value()).containsOnly(new Line(1, 1), new Line(1, 10));
    }
  }

  @Test
  void singleValueThatWouldChangeStopsTheRead() {
    try (var nodes = start()) {
      for (var it :
          List.of(
              Map.entry("007", Count.class),
              Map.entry("", Count.class),
              Map.entry("2026-03-04T09:30:00", Day.class),
              Map.entry("1798675200000", Time.class))) { // Jackson takes milliseconds for seconds.
        nodes.put(Text.class, new Text(it.getKey()));
        assertRefused(nodes, it.getValue());
      }
    }
  }

  @Test
  void elementThatWouldChangeStopsTheRead() {
    try (var nodes = start()) {
      nodes.put(Texts.class, new Texts(List.of("10", "007", "7")));
      assertRefused(nodes, Ranking.class);

      nodes.put(Texts.class, new Texts(List.of("2.123456789", "1.123456789")));
      assertRefused(nodes, Weights.class);

      nodes.put(Texts.class, new Texts(List.of("2024-02-01T17:00:00", "2024-01-01T09:30:00")));
      assertRefused(nodes, Days.class);

      nodes.put(OldLines.class, new OldLines(List.of(new OldLine(1, "10"), new OldLine(1, "01"))));
      assertRefused(nodes, Order.class);
      assertRefused(nodes, Basket.class);
    }
  }

  private static void assertRefused(Nodes nodes, Class<?> type) {
    assertThatThrownBy(() -> nodes.get(type)).hasMessageContaining("was stored with another type");
  }
}

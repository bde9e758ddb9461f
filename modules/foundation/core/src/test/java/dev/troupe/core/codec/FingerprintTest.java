package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FingerprintTest {
  private static final ObjectMapper MAPPER =
      Mappers.lossless(new ObjectMapper().registerModule(new Jdk8Module()));

  record Line(String item, int count) {}

  record LaterLine(long count, String item, Optional<String> note, List<String> tags) {}

  record GiftLine(String item, int count, boolean gift, long discount) {}

  record Order(Set<String> tags, Set<Line> lines, Map<String, Set<Integer>> sizes) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  sealed interface Payment {}

  record Charge(Optional<Integer> cents) implements Payment {}

  record Refund(Optional<Integer> cents) implements Payment {}

  private static long of(Object value) {
    return new Codec<>(
            MAPPER,
            MAPPER.constructType(value.getClass()),
            Codec.Use.COPIED,
            Migrations.NONE,
            Optional.empty())
        .fingerprint(value);
  }

  @Test
  void orderOfSetsAndMapsDoesNotCount() {
    var tags = new LinkedHashSet<>(List.of("a", "b"));
    var lines = new LinkedHashSet<>(List.of(new Line("a", 1), new Line("b", 2)));
    var numbers = new LinkedHashSet<>(List.of(1, 2));
    var sizes = new TreeMap<String, Set<Integer>>(Map.of("a/b", numbers, "0", numbers));
    long first = of(new Order(tags, lines, sizes));

    sizes.replaceAll((key, value) -> numbers.reversed());

    assertThat(of(new Order(tags.reversed(), lines.reversed(), sizes.reversed()))).isEqualTo(first);
    assertThat(of(lines.reversed())).isEqualTo(of(lines));
  }

  @Test
  void unsetFieldsAndTheFormOfNumbersDoNotCount() {
    assertThat(of(List.of(new LaterLine(1, "a", Optional.empty(), List.of()))))
        .isEqualTo(of(List.of(new Line("a", 1))));
    assertThat(of(new GiftLine("a", 1, false, 0))).isEqualTo(of(new Line("a", 1)));
    assertThat(of(new BigDecimal("10.00"))).isEqualTo(of(10));
  }

  @Test
  void fieldThatOnlyOneBuildHasWrittenProvesNoDifference() {
    var codec =
        new Codec<Set<LaterLine>>(
            MAPPER,
            MAPPER.getTypeFactory().constructCollectionType(Set.class, LaterLine.class),
            Codec.Use.COPIED,
            Migrations.NONE,
            Optional.empty());
    String earlier = "[{\"item\":\"b\",\"count\":2},{\"item\":\"a\",\"count\":1}]";
    var second = new LaterLine(2, "b", Optional.of("gift"), List.of());
    String retry = codec.encode(Set.of(line(1, "fragile"), second)).json();
    String otherCount = codec.encode(Set.of(line(3, "fragile"), second)).json();
    String otherNote = codec.encode(Set.of(line(1, "heavy"), second)).json();

    assertThat(RequestDigest.areSame(codec, earlier, retry)).isTrue();
    assertThat(RequestDigest.areSame(codec, retry, earlier)).isTrue();
    assertThat(RequestDigest.areSame(codec, earlier, otherCount)).isFalse();
    assertThat(RequestDigest.areSame(codec, retry, otherNote)).isFalse();
  }

  private static LaterLine line(int count, String note) {
    return new LaterLine(count, "a", Optional.of(note), List.of());
  }

  @Test
  void differentValuesDiffer() {
    var values =
        Stream.of(
            1,
            "1",
            Double.NaN,
            List.of("a", "b"),
            List.of("b", "a"),
            List.of("a,b"),
            Map.of(),
            Map.of("a", List.of()),
            new Line("a", 1),
            new Line("a", -1),
            new LaterLine(1, "a", Optional.of(""), List.of()),
            new Charge(Optional.empty()),
            new Charge(Optional.of(0)),
            new Refund(Optional.of(0)));

    assertThat(values.map(FingerprintTest::of)).doesNotHaveDuplicates();
  }

  @Test
  void storedFingerprintsStayValid() {
    assertThat(of(new Line("a", 1))).isEqualTo(0xff05c6ae0510eed4L);
  }
}

package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestDigestTest {
  private static final ObjectMapper MAPPER =
      Mappers.lossless(new ObjectMapper().registerModule(new Jdk8Module()));

  record Line(String item, int count) {}

  record LaterLine(BigDecimal count, String item, Optional<String> note, boolean gift) {}

  private static RequestDigest of(Object value) {
    var codec =
        new Codec<>(
            MAPPER,
            MAPPER.constructType(value.getClass()),
            Codec.Use.COPIED,
            Migrations.NONE,
            Optional.empty());
    return RequestDigest.of(codec, value, MAPPER.valueToTree(value).toString());
  }

  private static LaterLine later(String item, String count) {
    return new LaterLine(new BigDecimal(count), item, Optional.of("fragile"), true);
  }

  private static void assertMatch(boolean expected, Object one, Object other) {
    assertThat(List.of(of(one).matches(of(other)), of(other).matches(of(one))))
        .as("%s and %s", one, other)
        .containsOnly(expected);
  }

  @Test
  void addedFieldsTheFormOfNumbersAndTheOrderOfSetsDoNotCount() {
    var lines = new LinkedHashSet<>(List.of(new Line("a", 10), new Line("b", 2)));
    assertMatch(true, lines, lines.reversed());
    assertMatch(true, lines, new LinkedHashSet<>(List.of(later("b", "2"), later("a", "10.00"))));
    assertMatch(true, Map.of("k", new Line("a", 1)), Map.of("k", later("a", "1")));
  }

  @Test
  void anyDifferenceInACommonFieldCounts() {
    assertMatch(false, new Line("a", 0), later("a", "1"));
    assertMatch(false, List.of(new Line("a", 1)), List.of(later("a", "1"), later("a", "1")));
    assertMatch(false, Map.of("k", new Line("a", 1)), Map.of("other", later("a", "1")));
    assertMatch(false, Map.of("a", 1), Map.of("a", 1, "b", 1));
    assertMatch(false, List.of(1, 2), List.of(2, 1));
    assertMatch(
        false,
        Set.of(new Line("a", 1), new Line("b", 2)),
        Set.of(new Line("a", 2), new Line("b", 1)));
  }

  @Test
  void sizeDoesNotGrowWithTheElements() {
    var lines = IntStream.range(0, 1_000).mapToObj(it -> new Line("a", it)).toList();
    assertThat(of(lines).bytes().length()).isEqualTo(36);
  }

  @Test
  void storedDigestsStayValid() {
    assertThat(HexFormat.of().formatHex(of(List.of(new Line("a", 1))).bytes().array()))
        .isEqualTo("0000000167363bedeb75178000000000e25e3fd12cd7e50918c7334d3a5e56e45fbcc3fd");
  }
}

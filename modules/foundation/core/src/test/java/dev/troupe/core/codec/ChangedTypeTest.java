package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Jackson converts a value to a field's new type, which can change its meaning. */
class ChangedTypeTest {
  private static final ObjectMapper MAPPER =
      Mappers.lossless(
          new ObjectMapper()
              .registerModule(new JavaTimeModule())
              .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS));

  record AsInt(int value) {}

  record AsByte(byte value) {}

  enum Level {
    LOW,
    HIGH,
    @JsonAlias("0")
    NONE
  }

  record AsLevel(Level value) {}

  record AsLong(long value) {}

  record AsDouble(double value) {}

  record AsText(String value) {}

  record AsFlag(boolean value) {}

  record AsInstant(Instant value) {}

  record AsDateTime(LocalDateTime value) {}

  record AsDate(LocalDate value) {}

  record AsTexts(List<String> value) {}

  record ByText(Map<String, Integer> value) {}

  record ByNumber(Map<Long, Integer> value) {}

  record Sorted(SortedSet<String> value) {}

  record AsLongs(List<Long> value) {}

  private static Codec<Object> codec(Class<?> type) {
    return new Codec<>(
        MAPPER, MAPPER.constructType(type), Codec.Use.COPIED, Migrations.NONE, Optional.empty());
  }

  private static Object read(Object written, Class<?> type) {
    return codec(type).decode(codec(written.getClass()).encode(written).json()).value();
  }

  @Test
  void migrationIsSuggestedOnlyForTheApplicationsClasses() {
    assertThatThrownBy(() -> read(new AsText("x"), AsLong.class))
        .hasMessageContaining("register a JacksonMigration");
    assertThatThrownBy(() -> read(new AsText("x"), Long.class))
        .hasMessageEndingWith("or declare the type that was written");
  }

  static Stream<Arguments> conversions() {
    return Stream.of(
        Arguments.of(new AsLong(1_798_675_200_000L), AsInstant.class),
        Arguments.of(new AsText("0012345"), AsLong.class),
        Arguments.of(new AsInt(2), AsFlag.class),
        Arguments.of(new AsInt(200), AsByte.class),
        Arguments.of(new AsText("1"), AsLevel.class),
        Arguments.of(new ByText(Map.of("007", 1)), ByNumber.class),
        Arguments.of(new AsTexts(List.of("007")), AsLongs.class),
        Arguments.of(new AsInstant(Instant.EPOCH), AsDate.class),
        Arguments.of(new AsInstant(Instant.EPOCH), AsDateTime.class),
        Arguments.of(new AsDateTime(LocalDate.EPOCH.atTime(9, 30)), AsDate.class));
  }

  @ParameterizedTest
  @MethodSource("conversions")
  void conversionStopsTheRead(Object written, Class<?> type) {
    assertThatThrownBy(() -> read(written, type))
        .isInstanceOf(Codec.IncompatibleException.class)
        .hasMessageContainingAll(".value", "migrate");
  }

  static Stream<Arguments> losses() {
    return Stream.of(
        Arguments.of("1798675200000", AsInstant.class),
        Arguments.of("\"0012345\"", AsLong.class),
        Arguments.of("\"+4930123\"", AsLong.class),
        Arguments.of("\"\"", AsLong.class),
        Arguments.of("\"\"", AsFlag.class),
        Arguments.of("\"9007199254740993\"", AsDouble.class),
        Arguments.of("2", AsFlag.class),
        Arguments.of("\"1798675200000\"", AsInstant.class),
        Arguments.of("{\"007\":1,\"7\":2}", ByNumber.class),
        Arguments.of("[\"007\"]", AsLongs.class),
        Arguments.of("\"1970-01-01T09:30:00\"", AsDate.class));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void lossStopsTheReadOfAValueWithoutAVersion(String field, Class<?> type) {
    assertThatThrownBy(() -> codec(type).decode("{\"value\":%s}".formatted(field)))
        .isInstanceOf(Codec.IncompatibleException.class)
        .hasMessageContainingAll(".value", "migrate");
  }

  @Test
  void lossStopsTheReadOfAPlainJdkValue() {
    var plain =
        new Codec<Long>(
            MAPPER,
            MAPPER.constructType(Long.class),
            Codec.Use.PLAIN,
            Migrations.NONE,
            Optional.empty());
    assertThat(plain.decode("\"7\"").value()).isEqualTo(7);
    assertThatThrownBy(() -> plain.decode("\"007\""))
        .isInstanceOf(Codec.IncompatibleException.class);
  }

  static Stream<Arguments> ofUntypedClients() {
    return Stream.of(
        Arguments.of("\"5\"", new AsLong(5)),
        Arguments.of("\"1.10\"", new AsDouble(1.1)),
        Arguments.of("\".5\"", new AsDouble(0.5)),
        Arguments.of("\"09.90\"", new AsDouble(9.9)),
        Arguments.of(
            "[\"2026-01-01T10:00:00Z\",\"2026-01-01\"]",
            new Sorted(new TreeSet<>(List.of("2026-01-01", "2026-01-01T10:00:00Z")))),
        Arguments.of("5", new AsText("5")),
        Arguments.of("1", new AsFlag(true)),
        Arguments.of("\"true\"", new AsFlag(true)),
        Arguments.of("60", new AsInstant(Instant.ofEpochSecond(60))),
        Arguments.of("\"1970-01-01T00:00:00.000Z\"", new AsDate(LocalDate.EPOCH)),
        Arguments.of("\"1970-01-01T09:30:00Z\"", new AsDateTime(LocalDate.EPOCH.atTime(9, 30))));
  }

  @ParameterizedTest
  @MethodSource("ofUntypedClients")
  void valueWithoutAVersionIsConvertedIfNothingIsLost(String field, Object expected) {
    assertThat(codec(expected.getClass()).decode("{\"value\":%s}".formatted(field)).value())
        .isEqualTo(expected);
  }

  @Test
  void wideningIsRead() {
    assertThat(read(new AsInt(5), AsLong.class)).isEqualTo(new AsLong(5));
  }

  @Test
  void numericAliasOfAConstantIsRead() {
    assertThat(read(new AsText("0"), AsLevel.class)).isEqualTo(new AsLevel(Level.NONE));
  }
}

package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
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

  record AsLong(long value) {}

  record AsText(String value) {}

  record AsFlag(boolean value) {}

  record AsInstant(Instant value) {}

  record AsDateTime(LocalDateTime value) {}

  record AsDate(LocalDate value) {}

  record AsTexts(List<String> value) {}

  record AsLongs(List<Long> value) {}

  private static Codec<Object> codec(Class<?> type) {
    return new Codec<>(
        MAPPER, MAPPER.constructType(type), Codec.Use.COPIED, Migrations.NONE, Optional.empty());
  }

  private static Object read(Object written, Class<?> type) {
    return codec(type).decode(codec(written.getClass()).encode(written).json()).value();
  }

  static Stream<Arguments> conversions() {
    return Stream.of(
        Arguments.of(new AsLong(1_798_675_200_000L), AsInstant.class),
        Arguments.of(new AsText("0012345"), AsLong.class),
        Arguments.of(new AsInt(2), AsFlag.class),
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

  @Test
  void wideningAndTheJsonOfUntypedClientsAreRead() {
    assertThat(read(new AsInt(5), AsLong.class)).isEqualTo(new AsLong(5));
    assertThat(codec(AsLong.class).decode("{\"value\":\"5\"}").value()).isEqualTo(new AsLong(5));
  }
}

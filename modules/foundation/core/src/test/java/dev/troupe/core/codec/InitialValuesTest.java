package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new field of a state gets its initial value, and a field that was cleared never does. */
class InitialValuesTest {
  private static final ObjectMapper MAPPER =
      Mappers.lossless(
          new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));

  record Renamed(long cents, List<String> vouchers) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Validated(long cents, String coupon, String currency, int level) {
    Validated {
      Objects.requireNonNull(currency);
    }
  }

  private static <T> T read(String json, T initial) {
    return new Codec<>(
            MAPPER,
            MAPPER.constructType(initial.getClass()),
            Codec.Use.EXACT,
            Migrations.NONE,
            Optional.of(initial))
        .decode(json)
        .value();
  }

  @Test
  void renamedFieldThatWasEmptiedStopsTheReadUnlessItsInitialValueIsEmptyToo() {
    String stored = "{\"cents\":1000,\"coupons\":[]}";

    assertThatThrownBy(() -> read(stored, new Renamed(0, List.of("WELCOME"))))
        .isInstanceOf(Codec.IncompatibleException.class)
        .hasMessageContainingAll("Renamed.vouchers", "'coupons'");
    assertThat(read(stored, new Renamed(0, List.of()))).isEqualTo(new Renamed(1000, List.of()));
  }

  @Test
  void newFieldThatTheConstructorRequiresDoesNotRestoreAnOmittedOne() {
    assertThat(read("{\"cents\":1000}", new Validated(0, "WELCOME", "EUR", 3)))
        .isEqualTo(new Validated(1000, null, "EUR", 3));
  }
}

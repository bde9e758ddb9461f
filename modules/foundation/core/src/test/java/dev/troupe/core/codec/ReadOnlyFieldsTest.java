package dev.troupe.core.codec;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.troupe.core.extension.RejectedException;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A field that Jackson writes, but does not read, is not lost silently. */
class ReadOnlyFieldsTest {
  record Charge(String customer, @JsonProperty(access = READ_ONLY) long cents) {}

  record Batch(List<Charge> charges) {}

  record Boxed(String customer, @JsonProperty(access = READ_ONLY) BigDecimal cents) {}

  record Listed(String customer, @JsonProperty(access = READ_ONLY) List<Long> cents) {}

  @JsonIgnoreProperties(value = "cents", allowGetters = true)
  record WithGetters(String customer, long cents) {}

  static final class Bean {
    public long cents;

    static Bean of(long cents) {
      var bean = new Bean();
      bean.cents = cents;
      return bean;
    }
  }

  record InAField(@JsonIgnoreProperties(value = "cents", allowGetters = true) Bean charge) {}

  /** Jackson sets its field instead. */
  static final class IgnoredSetter {
    private long cents;

    @JsonProperty
    public long getCents() {
      return cents;
    }

    @JsonIgnore
    public IgnoredSetter setCents(long cents) {
      this.cents = cents;
      return this;
    }
  }

  static final class CachedTotal {
    public long price = 5;
    private long total;

    @JsonProperty(access = READ_ONLY)
    public long getTotal() {
      if (total == 0) {
        total = 2 * price;
      }
      return total;
    }
  }

  private static final LoggingNode NODE = new LoggingNode("");

  @BeforeEach
  void clearLog() {
    NODE.log.clear();
  }

  @AfterAll
  static void stop() {
    NODE.close();
  }

  private static <T> String write(Class<T> type, Object value) {
    return NODE.values(type).write(type.cast(value));
  }

  static Stream<Object> withAnAmount() {
    return Stream.of(
        new Charge("c1", 1990),
        new Batch(List.of(new Charge("c1", 1990))),
        new Boxed("c1", BigDecimal.TEN),
        new Listed("c1", List.of(1990L)),
        new WithGetters("c1", 1990),
        new InAField(Bean.of(1990)));
  }

  @ParameterizedTest
  @MethodSource("withAnAmount")
  void amountThatWouldNotBeReadIsRejected(Object value) {
    assertThatThrownBy(() -> write(value.getClass(), value))
        .isInstanceOf(RejectedException.class)
        .hasMessageContainingAll(".cents is written but not read", "READ_ONLY");
  }

  @Test
  void fieldThatComesBackOrIsNotWrittenIsAcceptedWithoutAWarning() {
    record Computed(long price, @JsonProperty(access = READ_ONLY) long total) {
      Computed {
        total = 2 * price;
      }
    }
    @JsonIgnoreProperties("cents")
    record Dropped(String customer, long cents) {}
    record DroppedInAField(@JsonIgnoreProperties("cents") Charge charge) {}

    Stream.of(
            new Charge("c1", 0),
            new Boxed("c1", null),
            new Computed(5, 0),
            new CachedTotal(),
            new IgnoredSetter().setCents(1990),
            new Dropped("c1", 1990),
            new DroppedInAField(new Charge("c1", 1990)))
        .forEach(it -> write(it.getClass(), it));

    assertThat(NODE.log).isEmpty();
  }

  @Test
  void textThatComesBackAsNullIsAcceptedWithOneWarning() {
    record Order(@JsonProperty(access = READ_ONLY) String id, String item) {}

    write(Order.class, new Order("o1", "anvil"));
    write(Order.class, new Order("o2", "rope"));

    assertThat(NODE.log).singleElement().asString().contains("field-not-read", "Order.id", "null");
  }

  @Test
  void resultIsStoredWithAWarning() {
    var charges = NODE.values(Charge.class);

    String json = charges.writeResult(NODE.system, new Charge("c1", 1990));

    assertThat(charges.readOfAnyBuild(json).customer()).isEqualTo("c1");
    assertThat(NODE.log).singleElement().asString().contains("result-differs", "Charge.cents");
  }
}

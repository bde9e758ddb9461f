package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;

class SamplesTest {
  record Payment(long amount, long refunded, String currency, String note) {
    Payment {
      Objects.requireNonNull(currency);
      if (refunded > amount) {
        throw new IllegalArgumentException("the refund exceeds the amount");
      }
    }
  }

  @Test
  void requiredFieldIsFoundInARecordThatLimitsOneNumberByAnother() {
    assertThat(Samples.rejectsNull(Payment.class, "currency")).isTrue();
    assertThat(Samples.rejectsNull(Payment.class, "note")).isFalse();
  }
}

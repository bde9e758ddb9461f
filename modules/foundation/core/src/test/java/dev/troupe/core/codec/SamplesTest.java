package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Currency;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SamplesTest {
  record Payment(long amount, long refunded, String currency, String note) {
    Payment {
      Objects.requireNonNull(currency);
      if (refunded > amount) {
        throw new IllegalArgumentException("the refund exceeds the amount");
      }
    }
  }

  record Transfer(String from, String to, List<String> lines, String currency, String note) {
    Transfer {
      Objects.requireNonNull(currency);
      if (from.equals(to) || lines.isEmpty()) {
        throw new IllegalArgumentException("nothing is transferred");
      }
    }
  }

  record Statement(LocalDate month, String currency, String note) {
    Statement {
      Objects.requireNonNull(currency);
      if (month.getDayOfMonth() != 1) {
        throw new IllegalArgumentException("not the first of a month");
      }
    }
  }

  record Card(YearMonth expiry, String currency, String note) {
    Card {
      Objects.requireNonNull(currency);
      if (expiry != null && expiry.getYear() < 2020) {
        throw new IllegalArgumentException("expired");
      }
    }
  }

  record Money(String currency, String note) {
    Money {
      currency = Currency.getInstance(currency).getCurrencyCode();
    }
  }

  record Invoice(Money total, String currency, String note) {
    Invoice {
      Objects.requireNonNull(total);
      Objects.requireNonNull(currency);
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Payment.class,
        Transfer.class,
        Statement.class,
        Card.class,
        Money.class,
        Invoice.class
      })
  void requiredFieldIsFoundInARecordThatValidatesItsOtherFields(Class<?> type) {
    assertThat(Samples.rejectsNull(type, "currency")).contains(true);
    assertThat(Samples.rejectsNull(type, "note")).contains(false);
  }
}

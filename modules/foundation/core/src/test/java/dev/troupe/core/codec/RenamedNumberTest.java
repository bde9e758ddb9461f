package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.extension.JsonValues;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read that finds an unknown number and a missing one continues, and is reported. */
class RenamedNumberTest {
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Boxed(Long balance) {}

  record Decimal(BigDecimal balance) {}

  record Wrapped(Optional<Long> balance) {}

  record Specialized(OptionalLong balance) {}

  private static final LoggingNode NODE = new LoggingNode("");

  @BeforeEach
  void clearLog() {
    NODE.log.clear();
  }

  @AfterAll
  static void stop() {
    NODE.close();
  }

  private static void assertOneWarning(String... texts) {
    assertThat(NODE.log).singleElement().asString().startsWith("number-missing").contains(texts);
  }

  @ParameterizedTest
  @ValueSource(classes = {Boxed.class, Decimal.class, Wrapped.class, Specialized.class})
  void renamedNumberIsLoggedOnceWithoutItsValue(Class<?> type) {
    NODE.values(type).read("{\"cents\":500}\t");
    NODE.values(type).read("{\"cents\":700}\t");

    assertOneWarning(type.getSimpleName() + ".balance", "'cents'");
    assertThat(NODE.log.getFirst()).doesNotContain("500");
  }

  @Test
  void renamedNumberOfANestedRecordIsLogged() {
    record Customer(List<Boxed> wallets) {}

    NODE.values(Customer.class).read("{\"wallets\":[{\"cents\":500}]}\t");

    assertOneWarning("Customer", "Boxed.balance", "'cents'");
  }

  @Test
  void renamedRecordWithANumberIsLogged() {
    record Money(long cents) {}
    record Account(Money balance) {}

    NODE.values(Account.class).read("{\"credit\":{\"cents\":500}}\t");

    assertOneWarning("Account.balance", "'credit'");
  }

  @Test
  void renamedNumberOfAStateIsLoggedAndKept() {
    record Wallet(Long balance) {}
    var states = JsonValues.of(NODE.system, Wallet.class, Optional.of(new Wallet(null)));

    assertThat(states.updateOfAnyBuild("{\"cents\":500}\t", it -> new Wallet(1L)))
        .contains("\"cents\":500");
    assertOneWarning("Wallet.balance", "'cents'");
  }

  @Test
  void addedOrRemovedFieldIsNotLogged() {
    @JsonIgnoreProperties("bonus")
    record Wallet(Long balance, String note) {}
    var wallets = NODE.values(Wallet.class);

    wallets.read("{\"note\":\"a\"}\t");
    wallets.read("{\"balance\":null,\"cents\":500}\t");
    wallets.read("{\"owner\":\"ann\"}\t");
    wallets.read("{\"bonus\":500}\t");

    assertThat(NODE.log).isEmpty();
  }
}

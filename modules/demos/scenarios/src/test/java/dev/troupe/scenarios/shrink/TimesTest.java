package dev.troupe.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Fault;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimesTest {

  @Test
  void outageShrinksInSkippedTimeAndInDowntime() {
    var outage =
        new Fault(
            new Fault.At(Duration.ZERO),
            new Fault.Outage(Duration.ofDays(4)),
            Optional.of(Duration.ofSeconds(4)),
            0);
    assertThat(Times.shorter(outage))
        .extracting(Fault::text)
        .contains("outage of 1d, down for 4s at 0s", "outage of 4d, down for 1s at 0s");
  }
}

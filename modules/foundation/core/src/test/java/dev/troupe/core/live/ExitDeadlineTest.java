package dev.troupe.core.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExitDeadlineTest {

  @ParameterizedTest
  @CsvSource({"service-stop, 1s, 60", "service-stop, 305s, 360", "troupe-drain, 305s, 60"})
  void deadlineGrowsWithThePhasesThatAFailedNodeAwaits(String phase, String timeout, int seconds) {
    var own =
        ConfigFactory.parseString(
            "pekko.coordinated-shutdown.phases.%s.timeout = %s".formatted(phase, timeout));

    assertThat(ExitDeadline.of(ConfigFactory.load(own))).hasSeconds(seconds);
  }
}

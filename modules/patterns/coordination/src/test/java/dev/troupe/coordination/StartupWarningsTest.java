package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class StartupWarningsTest {

  @Test
  void defaultLimitsNeed408MiB() {
    var defaults = CoordinationSettings.from(ConfigFactory.defaultReference());
    assertThat(StartupWarnings.smallHeap(defaults, 408 << 20)).isEmpty();
    assertThat(StartupWarnings.smallHeap(defaults, 407 << 20).orElseThrow())
        .contains("407 MiB", "max-bytes", "need 408 MiB");
  }

  @Test
  void leaseMajorityWarnsOnlyNodesThatDoNotVote() {
    var config =
        ConfigFactory.parseString(
            """
            pekko.cluster.split-brain-resolver {
              active-strategy = lease-majority
              lease-majority.lease-implementation = troupe.lease
            }
            """);
    assertThat(StartupWarnings.leaseMajority(config, false).orElseThrow())
        .contains("keep-majority");
    assertThat(StartupWarnings.leaseMajority(config, true)).isEmpty();
    assertThat(StartupWarnings.leaseMajority(ConfigFactory.empty(), false)).isEmpty();
  }
}

package dev.troupe.replication.hints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import org.junit.jupiter.api.Test;

class HintsSettingsTest {

  static HintsSettings settings(String overrides) {
    return HintsSettings.from(
        ConfigFactory.parseString("troupe.hints { " + overrides + " }")
            .withFallback(ConfigFactory.load()));
  }

  @Test
  void settingsThatCannotWorkAreRefusedByKey() {
    assertThat(settings("").maxBytes()).isEqualTo(1L << 30);
    refused("max-in-flight = 0", "troupe.hints.max-in-flight");
    assertThat(settings("handover-timeout = 0s").handOver()).isZero();
    refused("handover-timeout = -1s", "troupe.hints.handover-timeout");
    refused("window = 0s", "troupe.hints.window");
    refused("bytes-per-second = 1", "troupe.hints.bytes-per-second");
    refused("max-megabytes = 1, page-bytes = 2000000", "troupe.hints.page-bytes");
  }

  private static void refused(String setting, String naming) {
    assertThatExceptionOfType(SettingsException.class)
        .isThrownBy(() -> settings(setting))
        .withMessageContaining(naming);
  }
}

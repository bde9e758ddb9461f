package dev.troupe.membership.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipSettingsTest {

  @Test
  void defaultsMatchTheJavadoc() {
    var settings = Entries.settings("");
    assertThat(settings.fanOut()).isEqualTo(3);
    assertThat(settings.accusers()).isEqualTo(3);
    assertThat(settings.tombstoneTime()).isEqualTo(Duration.ofHours(24));
    assertThat(settings.budget() * 8).as("bits a second").isLessThan(50_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fan-out = 0 | fan-out",
        "fan-out = 6 | fan-out",
        "bytes-per-second = 2000 | max-message-bytes",
        "probe-timeout = 600ms | probe-timeout",
        "suspicion-timeout = 30s | suspicion-timeout",
        "tombstone-ttl = 60s, accusation-window = 2m | tombstone-ttl",
        "contacts = [\"a b\"] | contacts",
      })
  void impossibleValuesAreRefusedByTheirKey(String overrides, String key) {
    assertThatThrownBy(() -> Entries.settings(overrides))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe.gossip." + key);
  }
}

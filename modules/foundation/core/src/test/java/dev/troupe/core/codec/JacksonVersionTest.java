package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.Version;
import dev.troupe.core.settings.SettingsException;
import org.junit.jupiter.api.Test;

class JacksonVersionTest {

  private static void check(int minor) {
    JacksonVersion.check(new Version(2, minor, 2, null, "group", "jackson-databind"));
  }

  @Test
  void olderVersionIsNamedWithTheRemedy() {
    assertThatThrownBy(() -> check(18))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll("Jackson 2.18.2", "2.19 or later", "jackson-bom");
    assertThatCode(() -> check(19)).doesNotThrowAnyException();
  }
}

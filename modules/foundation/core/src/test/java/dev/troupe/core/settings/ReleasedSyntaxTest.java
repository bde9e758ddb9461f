package dev.troupe.core.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Files that version 0.6.0 reads. Config 1.4.10 rejects the first, and changes the second. */
class ReleasedSyntaxTest {

  @Test
  void semicolonAfterAListIsIgnored() {
    assertThat(ConfigFactory.parseString("voters = [a, b];").getStringList("voters"))
        .containsExactly("a", "b");
  }

  @Test
  void blockThatWasResetReplacesAnEarlierBlock() {
    var config =
        ConfigFactory.parseString(
            """
            template { old = 1 }
            template = null
            template { a = 1 }
            copy { b = 2 }
            copy = ${template}
            """);

    assertThat(config.resolve().getObject("copy").unwrapped()).isEqualTo(Map.of("a", 1));
  }
}

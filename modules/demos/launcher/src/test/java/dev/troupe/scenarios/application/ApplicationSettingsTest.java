package dev.troupe.scenarios.application;

import static com.typesafe.config.ConfigFactory.parseString;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.conformance.EveryPattern;
import com.typesafe.config.Config;
import dev.troupe.workload.Definition;
import org.junit.jupiter.api.Test;

class ApplicationSettingsTest {
  private final ApplicationSettings settings =
      new ApplicationSettings(Definition.of(EveryPattern.class));

  @Test
  void copyOfTheVotersFollowsALaterChange() {
    Config renamed = settings.renamed(parseString("troupe.voters = [a, node-2, node-3]"), 4);
    assertThat(settings.resolve(renamed, "node-1").getStringList("troupe.cluster-journal.nodes"))
        .containsExactly("node-4", "node-2", "node-3");

    Config changed = parseString("troupe.voters = [node-2, node-3]").withFallback(renamed);

    assertThat(settings.resolve(changed, "node-1").getStringList("troupe.cluster-journal.nodes"))
        .containsExactly("node-2", "node-3");
  }
}

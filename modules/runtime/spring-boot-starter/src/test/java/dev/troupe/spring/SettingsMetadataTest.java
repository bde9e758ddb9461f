package dev.troupe.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.spring.SettingsMetadata.Property;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SettingsMetadataTest {

  @Test
  void currentSettingsHaveTheirCommentsAndTheStartersDefaults() {
    List<Property> all = new SettingsMetadata().properties();

    assertThat(all)
        .extracting(Property::name)
        .contains("troupe.data-directory", "troupe.management.tls", "troupe.store.zones")
        .doesNotContain("troupe.cluster-journal.copies", "troupe.simulation.checks");
    Property voters = property("troupe.voters");
    assertThat(voters.type()).startsWith("java.util.List");
    assertThat(voters.description()).startsWith("The names of the nodes");
    assertThat(voters.defaultValue()).isEqualTo(List.of("127.0.0.1"));
  }

  @Test
  void derivedSettingHasItsOwnComment() {
    assertThat(property("troupe.cluster-journal.backup.temporary-folder").description())
        .startsWith("A restore");
    assertThat(property("troupe.journal.folder").description())
        .doesNotContain(property("troupe.data-directory").description());
  }

  @Test
  void derivedSettingHasTheStartersDefault() {
    assertThat(property("troupe.journal.folder").defaultValue())
        .isEqualTo("data/127.0.0.1/journal");
  }

  /** That script names Maven's goals, so it runs nothing that is only bound to a phase. */
  @Test
  void installScriptWritesTheMetadata() {
    assertThat(Path.of("../../../scripts/install"))
        .content()
        .contains("exec:exec@settings-metadata");
  }

  @Test
  void buildHasWrittenTheCurrentMetadata() throws IOException {
    assertThat(Path.of("target/classes/META-INF/spring-configuration-metadata.json"))
        .hasContent(new SettingsMetadata().json());
  }

  private static Property property(String name) {
    List<Property> all = new SettingsMetadata().properties();
    return all.stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
  }
}

package dev.troupe.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** On this module's class path, where no other module's {@code reference.conf} is. */
class KnownKeysTest {

  private static Keys read(String settings) {
    return new Keys(ConfigFactory.parseString(settings));
  }

  @Test
  void unknownSectionIsRejectedWithItsOrigin() {
    assertThatThrownBy(() -> read("mine = 1, troupe.replicatedlog.voters = [n1]"))
        .isInstanceOf(SettingsException.class)
        .hasMessageStartingWith("troupe.replicatedlog (String: 1) is not a known setting")
        .hasMessageContaining("replicated-log");
  }

  @Test
  void sectionsOfAbsentModulesAreIgnored() throws IOException {
    var sections = new TreeSet<String>();
    for (Path file : references()) {
      var all = ConfigFactory.parseFile(file.toFile()).root();
      if (all.containsKey("troupe")) {
        sections.addAll(all.toConfig().getObject("troupe").keySet());
      }
    }
    assertThat(sections).contains("replicated-log", "journal", "heartbeat");
    for (String section : sections) {
      read("troupe." + section + ".key-of-another-program = 1");
    }
  }

  private static List<Path> references() throws IOException {
    try (Stream<Path> modules = Files.walk(Path.of("../.."), 2)) {
      return modules
          .filter(module -> !module.endsWith("core")) // which is always there
          .map(module -> module.resolve("src/main/resources/reference.conf"))
          .filter(Files::exists)
          .toList();
    }
  }
}

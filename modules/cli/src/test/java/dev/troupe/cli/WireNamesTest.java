package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.troupe.core.Wire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Journals, snapshots and remote messages contain the names of these classes, public or not. */
class WireNamesTest {
  private static final Path LIST = Path.of("src/test/resources/wire-classes.txt");

  @Test
  void serializedClassesKeepTheirNames() throws IOException {
    List<String> listed = Files.readAllLines(LIST);
    List<String> present =
        ArchitectureTest.TROUPE.stream()
            .filter(it -> it.isAssignableTo(Wire.class) && !it.isInterface())
            .map(JavaClass::getName)
            .toList();

    assertThat(listed.stream().filter(it -> !present.contains(it)))
        .as("stored data and older nodes need these names: restore them")
        .isEmpty();
    assertThat(present.stream().filter(it -> !listed.contains(it)))
        .as("these are new: add them to modules/cli/%s", LIST)
        .isEmpty();
  }
}

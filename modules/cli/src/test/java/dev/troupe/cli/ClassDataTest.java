package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.install.ClassData;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class ClassDataTest {

  @Test
  void secondUseCreatesTheArchive(@TempDir Path cache) {
    Path folder = cache.resolve("class-data");
    var progress = new ArrayList<String>();

    assertThat(ClassData.unlessFirstUse(folder, progress::add)).isEmpty();
    assertThat(progress).isEmpty();

    assertThat(ClassData.unlessFirstUse(folder, progress::add)).contains(folder);
    assertThat(folder).as("%s", progress).isDirectoryContaining("glob:**.jsa");
  }
}

package dev.troupe.scenarios.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.scenarios.journal.Noting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterStageTest {

  @TempDir private Path folder;

  @Test
  void runBeginsWithEmptyDisksInAFolderThatWasUsedBefore() throws Exception {
    Path journal = Files.createDirectories(folder.resolve("node-1").resolve("data/journal"));
    Files.writeString(journal.resolve("log"), "of another run");
    Path other = Files.writeString(folder.resolve("notes.txt"), "a user's");
    var job = Noting.job();
    var side = new Stage.Side(job, NodeProgram.STANDARD, 3, 1, Optional.of(folder));
    new ClusterStage().open(side, step -> {}).close();
    assertThat(folder.resolve("node-1")).doesNotExist();
    assertThat(other).exists();
  }
}

package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.log.storage.FileStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service manager restarts a node after every exit code except 2. */
@Tag("slow")
class FailedStartTest {

  @TempDir Path folder;

  private void assertExits(int code, String more, String... words) throws Exception {
    String settings =
        """
        troupe { node-name = a, data-directory = "%s", node.roles = [member] }
        pekko.remote.artery.canonical.hostname = node-1.example
        pekko.cluster.seed-nodes = ["pekko://troupe@node-1.example:25520"]
        """
            .formatted(folder.resolve("data"));
    Path file = Files.writeString(folder.resolve("node.conf"), settings + more);
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
    var flags = List.of("-Djdk.net.hosts.file=" + hosts);
    try (var node = NodeProcess.start(folder, flags, file.toString())) {
      assertThat(node.exitCode()).as(node.errors()).isEqualTo(code);
      assertThat(node.errors()).startsWith("troupe: ").contains(words).hasLineCount(1);
    }
  }

  @Test
  void unresolvedHostNameAllowsARestart() throws Exception {
    assertExits(1, "", "node-1.example:25520", "cannot be listened on");
  }

  @Test
  void lockedFolderAllowsARestart() throws Exception {
    var lock = FileStorage.open(folder.resolve("data/journal")).lock();
    try (lock) {
      assertExits(1, "", "locked", "Stop the lock holder first");
    }
  }

  @Test
  void failedReadAllowsARestart() throws Exception {
    Files.createDirectories(folder.resolve("data/node-id"));
    assertExits(1, "", "troupe.data-directory", "cannot be used");
  }

  @Test
  void dataFolderBelowAFilePreventsARestart() throws Exception {
    String setting = "troupe.data-directory = \"%s\"".formatted(folder.resolve("hosts/data"));
    assertExits(2, setting, "name a writable folder");
  }

  @Test
  void damagedDataPreventsARestart() throws Exception {
    Files.write(
        Files.createDirectories(folder.resolve("data")).resolve("node-id"), new byte[] {-1});
    assertExits(2, "", "troupe.data-directory", "cannot be used");
  }
}

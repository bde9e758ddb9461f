package dev.troupe.harness.injection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultyDiskTest {

  private static final String SOUND = "disk full=false failing=false latency=PT0S";

  @TempDir private Path data;
  private final FaultyDisk disk = new FaultyDisk(FaultyDisk.parse(SOUND));
  private Storage journal;

  @BeforeEach
  void open() throws IOException {
    journal = disk.over(FileStorage.open(data.resolve("journal")), data, "journal");
  }

  @Test
  void bitRotFlipsOneBitOfDataAndSparesTheFsyncRecords() throws IOException {
    try (AppendFile file = journal.openForAppend("log")) {
      assertThat(FaultyDisk.rotAnyFile(data, new Random(1))).isFalse();
      file.append(ByteBuffer.allocate(8));
    }
    assertThat(FaultyDisk.rotAnyFile(data, new Random(1))).isTrue();
    byte[] bytes = Files.readAllBytes(data.resolve("journal/log"));
    assertThat(bytes).hasSize(8);
    assertThat(Long.bitCount(ByteBuffer.wrap(bytes).getLong())).isOne();
  }

  @Test
  void powerCutDiscardsUnsyncedDataAndTearsTheLastWrite() throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      String name = "log-" + seed;
      try (AppendFile file = journal.openForAppend(name)) {
        append(file, "safe");
        file.force();
        append(file, "lost");
        FaultyDisk.cutPower(data, new Random(seed));
      }
      assertThat(content(name)).startsWith("safe").isNotEqualTo("safelost");
    }
  }

  @Test
  void syncedDataSurvivesRenames() throws IOException {
    try (AppendFile file = journal.openForAppend("new.tmp")) {
      append(file, "snapshot");
      file.force();
    }
    journal.rename("new.tmp", "snapshot");
    try (AppendFile file = journal.openForAppend("snapshot")) {
      append(file, "+");
    }
    journal.truncate("snapshot", 4);
    try (AppendFile file = journal.openForAppend("gone")) {
      append(file, "x");
    }
    journal.delete("gone");
    FaultyDisk.cutPower(data, new Random(1));
    assertThat(content("snapshot")).isEqualTo("snap");
    assertThat(journal.list()).containsExactly("snapshot");
  }

  /** It was there before anybody took notes, so somebody has forced it. */
  @Test
  void preexistingFileIsNotTruncated() throws IOException {
    Files.writeString(data.resolve("journal").resolve("old"), "old");
    journal.openForAppend("old").close();
    FaultyDisk.cutPower(data, new Random(1));
    assertThat(content("old")).isEqualTo("old");
  }

  @Test
  void diskFaultLastsUntilItIsChanged() throws IOException {
    try (AppendFile file = journal.openForAppend("log")) {
      disk.change(FaultyDisk.parse("disk full=true failing=false latency=PT0S"));
      assertThat(journal.usableBytes()).isZero();
      assertThatThrownBy(() -> append(file, "x")).hasMessageContaining("No space left on device");
      file.force();
      disk.change(FaultyDisk.parse("disk full=false failing=true latency=PT0.001S"));
      append(file, "y");
      assertThatThrownBy(file::force).hasMessageContaining("injected fsync failure");
      assertThatThrownBy(journal::forceFolder).hasMessageContaining("injected fsync failure");
      disk.change(FaultyDisk.parse(SOUND));
      file.force();
      assertThat(journal.usableBytes()).isPositive();
    }
    assertThat(content("log")).isEqualTo("y");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "disk ",
        "disk full=yes failing=false latency=PT0S",
        "disk full=true failing=false latency=soon"
      })
  void lineThatIsNotUnderstoodIsRejected(String line) {
    assertThatThrownBy(() -> FaultyDisk.parse(line))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("'" + line + "' is not a disk condition");
  }

  private static void append(AppendFile file, String text) throws IOException {
    file.append(ByteBuffer.wrap(text.getBytes(UTF_8)));
  }

  private String content(String file) throws IOException {
    return Files.readString(data.resolve("journal").resolve(file));
  }
}

package dev.troupe.clusterjournal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFolderTest {

  @TempDir private Path path;

  private static Path add(BackupFolder folder, String time) throws IOException {
    long serial = folder.check(0).increments().size() + 1;
    Files.createFile(folder.increment(serial));
    return Files.createFile(folder.base(serial, Instant.parse(time)));
  }

  @Test
  void retentionKeepsTheLatestBackupsAlthoughTheClockWasWrong() throws IOException {
    var folder = new BackupFolder(path, 42);
    add(folder, "2099-01-01T00:00:00Z");
    Path second = add(folder, "2027-01-01T00:00:00Z");
    Path third = add(folder, "1970-01-01T00:00:00Z");
    folder.retain(2, third);
    assertThat(folder.list()).extracting(BackupFolder.Entry::file).containsExactly(second, third);
    assertThat(folder.increments()).containsOnlyKeys(2L, 3L);
  }

  @Test
  void backupsOfANewJournalDoNotDisplaceThoseOfALostOne() throws IOException {
    Path old = add(new BackupFolder(path, 42), "2027-01-01T00:00:00Z");
    var folder = new BackupFolder(path, 43);
    folder.retain(1, add(folder, "2027-01-02T00:00:00Z"));
    assertThat(old).exists();
    assertThatThrownBy(() -> BackupFolder.at(path))
        .hasMessageContainingAll("several journals", "journal-42", "journal-43");
    assertThat(BackupFolder.at(path.resolve("journal-43"))).contains(folder);
  }

  @Test
  void interruptedBackupIsNotCountedAndIsDeletedBeforeTheNext() throws IOException {
    var folder = new BackupFolder(path, 42);
    Path interrupted = Files.createFile(Path.of(folder.base(1, Instant.EPOCH) + ".7.part"));
    assertThat(folder.list()).isEmpty();
    folder.clean();
    assertThat(interrupted).doesNotExist();
  }
}

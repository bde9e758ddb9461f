package dev.troupe.clusterjournal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFolderTest {

  @TempDir private Path path;

  private static Path add(BackupFolder folder, String time) throws IOException {
    return Files.createFile(folder.prepare(Instant.parse(time)));
  }

  @Test
  void retentionKeepsTheLatestBackupsAlthoughTheClockWasWrong() throws IOException {
    var folder = new BackupFolder(path, 42);
    add(folder, "2099-01-01T00:00:00Z");
    Path second = add(folder, "2027-01-01T00:00:00Z");
    Path third = add(folder, "1970-01-01T00:00:00Z");
    folder.retain(2, third);
    assertThat(folder.list()).extracting(BackupFolder.Entry::file).containsExactly(second, third);
  }

  @Test
  void backupsOfANewJournalDoNotDisplaceThoseOfALostOne() throws IOException {
    Path old = add(new BackupFolder(path, 42), "2027-01-01T00:00:00Z");
    var folder = new BackupFolder(path, 43);
    folder.retain(1, add(folder, "2027-01-02T00:00:00Z"));
    assertThat(old).exists();
  }

  @Test
  void interruptedBackupIsNotCountedAndIsDeletedBeforeTheNext() throws IOException {
    var folder = new BackupFolder(path, 42);
    Path interrupted = Files.createFile(Path.of(folder.prepare(Instant.EPOCH) + ".part"));
    assertThat(folder.list()).isEmpty();
    folder.prepare(Instant.EPOCH);
    assertThat(interrupted).doesNotExist();
  }
}

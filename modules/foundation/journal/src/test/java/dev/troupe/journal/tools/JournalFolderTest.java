package dev.troupe.journal.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.store.ByteSink;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.FaultyStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalFolderTest {
  private static boolean isJournal(ByteBuffer firstRecord) throws IOException {
    var folder = new FaultyStorage();
    try (var log = SegmentedLog.open(folder, LogSettings.defaults(), () -> 0)) {
      log.append(firstRecord);
      log.commit();
    }
    return JournalFolder.isJournal(folder);
  }

  private static ByteSink write() {
    return new ByteSink().putByte(JournalRecord.VERSION).putByte(JournalRecord.WRITE);
  }

  @Test
  void eachKindOfRecordIdentifiesAJournal() throws IOException {
    var write = new JournalRecord.Write("id", 1, List.of(new byte[3]));
    assertThat(isJournal(write.encode())).isTrue();
    assertThat(isJournal(JournalRecord.moved(write.encode(), 7))).isTrue();
    assertThat(isJournal(new JournalRecord.Deletion("id", 1, 1).encode())).isTrue();
    assertThat(isJournal(new JournalRecord.Erasure("id").encode())).isTrue();
    assertThat(isJournal(new JournalRecord.Epoch(1, 1, false).encode())).isTrue();
  }

  @Test
  void lengthsInTheRecordsOfAnotherLogAreNotTrusted() throws IOException {
    for (int length : List.of(-1, 0, Integer.MAX_VALUE)) {
      assertThat(isJournal(write().putInt(length).bytes())).isFalse();
      assertThat(isJournal(write().putText("id").putLong(1).putInt(length).bytes())).isFalse();
    }
  }
}

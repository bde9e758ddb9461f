package dev.troupe.log.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.segment.Segment;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of this module's manual page, run. */
class ExamplesTest {

  @TempDir Path folder;

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String text(ByteBuffer bytes) {
    return StandardCharsets.UTF_8.decode(bytes).toString();
  }

  @Test
  void committedRecordsSurviveARestart() throws IOException {
    var settings = LogSettings.defaults();
    try (var log = SegmentedLog.open(FileStorage.open(folder), settings, System::nanoTime)) {
      log.append(bytes("charge card 4711"));
      log.append(bytes("ship parcel 17"));
      log.commit(); // Both records are on disk now, so they can be acknowledged.
    }

    var replayed = new ArrayList<String>();
    try (var log = SegmentedLog.open(FileStorage.open(folder), settings, System::nanoTime)) {
      log.scan(0, (offset, record) -> replayed.add(text(record)));
    }
    assertThat(replayed).containsExactly("charge card 4711", "ship parcel 17");
  }

  @Test
  void aRecordKeepsItsAddressWhenTheLogGrowsByFiles() throws IOException {
    var settings = LogSettings.defaults().withSegmentBytes(4096);
    try (var log = SegmentedLog.open(FileStorage.open(folder), settings, System::nanoTime);
        var reader = log.newReader()) {
      long address = log.append(bytes("entry 0"));
      for (int i = 0; i < 50; i++) {
        log.append(ByteBuffer.allocate(1_000));
        log.commit();
      }
      assertThat(log.segments()).hasSizeGreaterThan(10); // each is a file
      assertThat(text(reader.read(address))).isEqualTo("entry 0");
    }
  }

  @Test
  void onlySegmentsBelowTheSnapshotAndTheConsumerAreDeleted() throws IOException {
    aRecordKeepsItsAddressWhenTheLogGrowsByFiles();
    var settings = LogSettings.defaults();
    try (var log = SegmentedLog.open(FileStorage.open(folder), settings, System::nanoTime)) {
      int segments = log.segments().size();
      deleteOldSegments(log, log.end(), 0);
      deleteOldSegments(log, 0, log.end());
      assertThat(log.segments()).hasSize(segments);
      deleteOldSegments(log, log.end(), log.end());
      assertThat(log.segments()).hasSize(1);
    }
  }

  /** Takes the offsets up to which a snapshot is durable, and the slowest consumer has read. */
  static void deleteOldSegments(SegmentedLog log, long snapshot, long consumed) throws IOException {
    long lowWaterMark = Math.min(snapshot, consumed);
    for (Segment segment : log.segments()) {
      if (segment.sealed() && segment.end() <= lowWaterMark) {
        log.deleteSegment(segment.base());
      }
    }
  }
}

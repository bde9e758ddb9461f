package dev.troupe.log.segment;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.log.storage.FaultyStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SegmentedLogRaceTest {

  @Test
  void segmentsListedDuringARollHaveNoGap() {
    explore(
        () -> {
          var log = open();
          return inParallel(
              log::startSegment,
              () -> expect("first segment", log.segments().getFirst().base(), 0L));
        });
  }

  @Test
  void committedRecordIsReadableDuringARoll() {
    explore(
        () -> {
          var log = open();
          long offset = log.append(payload(1));
          log.commit();
          var reader = log.newReader();
          return inParallel(
              log::startSegment, () -> expect("record", reader.read(offset), payload(1)));
        });
  }

  @Test
  void groupCommitReturnsTheDurableOffsetOfEachRecord() {
    explore(
        () -> {
          var log = open();
          var group = new GroupCommit(log);
          var offsets = new long[2];
          return inParallel(
                  () -> offsets[0] = group.append(payload(0)),
                  () -> {
                    offsets[1] = group.append(payload(1));
                    expect("durable", log.durable() > offsets[1], true);
                  })
              .then(
                  () -> {
                    var reader = log.newReader();
                    expect("first record", reader.read(offsets[0]), payload(0));
                    expect("second record", reader.read(offsets[1]), payload(1));
                  });
        });
  }

  private static SegmentedLog open() throws IOException {
    return SegmentedLog.open(new FaultyStorage(), LogSettings.defaults(), () -> 0);
  }

  private static ByteBuffer payload(int value) {
    return ByteBuffer.wrap(new byte[] {(byte) value});
  }
}

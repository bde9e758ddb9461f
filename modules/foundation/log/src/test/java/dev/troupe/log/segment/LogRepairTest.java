package dev.troupe.log.segment;

import static dev.troupe.log.segment.LogFixture.FIRST;
import static dev.troupe.log.segment.LogFixture.commit;
import static dev.troupe.log.segment.LogFixture.flipped;
import static dev.troupe.log.segment.LogFixture.folderWith;
import static dev.troupe.log.segment.LogFixture.open;
import static dev.troupe.log.segment.LogFixture.reopened;
import static dev.troupe.log.segment.LogFixture.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.troupe.log.segment.LogRepair.Step;
import dev.troupe.log.storage.FaultyStorage;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.wal.CorruptLogException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Damage of every byte of a log of three batches that was closed, so that all of it was durable.
 */
class LogRepairTest {

  private static final String BACKUP = FIRST + ".damaged";

  private byte[] crashed;
  private byte[] closed;
  private int lastAt;

  @BeforeEach
  void writeThreeBatches() throws IOException {
    FaultyStorage written = new FaultyStorage();
    SegmentedLog log = open(written);
    commit(log, "a1", "a2");
    lastAt = (int) commit(log, "b1", "", "b3");
    commit(log, "c1", "c2");
    crashed = written.content(FIRST);
    log.close();
    closed = written.content(FIRST);
  }

  private static List<String> intact(Storage storage) throws IOException {
    List<String> intact = new ArrayList<>();
    LogVerifier.verify(storage, (offset, record) -> intact.add(text(record)));
    return intact;
  }

  private static String[] kept(Storage storage) throws IOException {
    return reopened(storage).toArray(String[]::new);
  }

  @Test
  void repairLosesNoIntactRecordForAnyDamagedByte() throws IOException {
    int repaired = 0;
    for (int at = 0; at < closed.length; at++) {
      byte[] damaged = flipped(closed, at);
      FaultyStorage storage = folderWith(FIRST, damaged);
      List<String> before = intact(storage);
      List<Step> steps = LogRepair.plan(storage, 0);
      assertThat(steps).as("damaged at %d", at).hasSize(1);
      if (steps.getFirst().isPossible()) {
        repaired++;
        assertThat(LogRepair.apply(storage, steps.getFirst())).isEqualTo(BACKUP);
        // More, where only a batch's header was damaged.
        assertThat(reopened(storage)).as("damaged at %d", at).containsAll(before);
        assertThat(List.of("a1", "a2", "b1", "", "b3", "c1", "c2")).startsWith(kept(storage));
        assertThat(storage.content(BACKUP)).isEqualTo(damaged);
        assertThat(LogRepair.plan(storage, 0)).isEmpty();
      } else {
        assertThat(at).isBetween(SegmentFormat.HEADER_BYTES, closed.length);
      }
    }
    // The header, the last record, and the mark after it.
    assertThat(repaired).isGreaterThanOrEqualTo(SegmentFormat.HEADER_BYTES + 10 + 36);
  }

  @Test
  void damageBeforeIntactRecordsIsNotRepaired() throws IOException {
    for (int at = SegmentFormat.HEADER_BYTES; at < lastAt; at++) {
      List<Step> steps = LogRepair.plan(folderWith(FIRST, flipped(closed, at)), 0);
      assertThat(steps)
          .extracting(Step::refused)
          .containsExactly("intact records follow the damage");
    }
  }

  @Test
  void repairKeepsTheIntactPrefixOfADamagedBatch() throws IOException {
    FaultyStorage storage = folderWith(FIRST, flipped(closed, crashed.length - 1));
    assertThatThrownBy(() -> reopened(storage)).isInstanceOf(CorruptLogException.class);
    Step step = LogRepair.plan(storage, 0).getFirst();
    assertThat(step.wasDurable()).isTrue();
    LogRepair.apply(storage, step);
    assertThat(reopened(storage)).containsExactly("a1", "a2", "b1", "", "b3", "c1");
  }

  @Test
  void repairTruncatesATornTailAsOpeningDoes() throws IOException {
    for (int size = lastAt + 1; size < crashed.length; size++) {
      FaultyStorage storage = folderWith(FIRST, Arrays.copyOf(crashed, size));
      Step step = LogRepair.plan(storage, 0).getFirst();
      assertThat(step).isEqualTo(new Step(FIRST, lastAt, lastAt, lastAt, size - lastAt, false, ""));
      LogRepair.apply(storage, step);
      assertThat(storage.size(FIRST)).isEqualTo(lastAt);
      assertThat(reopened(storage)).containsExactly("a1", "a2", "b1", "", "b3");
    }
  }

  @Test
  void shortenedLogIsNotReportedAsIntact() throws IOException {
    FaultyStorage storage = folderWith(FIRST, Arrays.copyOf(crashed, lastAt));
    assertThat(LogRepair.plan(storage, lastAt)).isEmpty();
    assertThat(LogRepair.plan(storage, crashed.length))
        .containsExactly(new Step(FIRST, lastAt, lastAt, lastAt, 0, true, ""));
  }

  @Test
  void repairKeepsThePrefixOfATruncatedBatch() throws IOException {
    int size = crashed.length - 1;
    FaultyStorage storage = folderWith(FIRST, Arrays.copyOf(crashed, size));
    Step step = LogRepair.plan(storage, crashed.length).getFirst();
    assertThat(step).isEqualTo(new Step(FIRST, lastAt, lastAt, size - 9, 9, true, ""));
    LogRepair.apply(storage, step);
    assertThat(reopened(storage)).endsWith("b3", "c1");
  }

  @Test
  void earlierSegmentIsNeverTruncated() throws IOException {
    FaultyStorage storage = new FaultyStorage();
    try (SegmentedLog log = open(storage, LogFixture.SETTINGS.withSegmentBytes(4096))) {
      commit(log, "x".repeat(5000));
      commit(log, "y");
    }
    storage.put(FIRST, flipped(storage.content(FIRST), 200));
    assertThat(LogRepair.plan(storage, 0))
        .extracting(Step::file, Step::refused)
        .containsExactly(tuple(FIRST, "newer files follow it"));
  }

  @Test
  void aCrashLeavesTheOldFileOrTheNewOne() throws IOException {
    byte[] damaged = flipped(closed, crashed.length - 1);
    for (long seed = 0; seed < 200; seed++) {
      FaultyStorage storage = folderWith(FIRST, damaged);
      Step step = LogRepair.plan(storage, 0).getFirst();
      storage.crashAtOperation(1 + seed % 12);
      try {
        LogRepair.apply(storage, step);
      } catch (IOException crash) {
        // looked at below
      }
      FaultyStorage after = storage.crash(FaultyStorage.random(seed));
      if (!Arrays.equals(after.content(FIRST), damaged)) {
        assertThat(after.content(BACKUP)).as("seed %d", seed).isEqualTo(damaged);
        assertThat(reopened(after)).as("seed %d", seed).endsWith("b3", "c1");
      }
    }
  }
}

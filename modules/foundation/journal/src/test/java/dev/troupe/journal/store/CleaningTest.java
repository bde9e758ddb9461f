package dev.troupe.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.storage.FaultyStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Garbage is reclaimed, whatever made it garbage and however full the disk is. */
class CleaningTest {

  private static final int SEGMENT = 16 << 10;
  private static final Selection ALL = new Selection(id -> true, Optional.empty());

  private final List<String> warnings = new ArrayList<>();
  private StoreSettings settings =
      new StoreSettings(LogSettings.defaults().withSegmentBytes(SEGMENT), 1 << 20, 0.5)
          .withReserve(32 << 10);
  private SmallDisk disk = new SmallDisk(new FaultyStorage(), 256 << 10);
  private JournalStore store;

  private void open() throws IOException {
    store = JournalStore.open(disk, settings, () -> 0, poisoned -> {}, warnings::add);
  }

  private void killAndOpen() throws IOException {
    disk = disk.afterKill();
    open();
  }

  private long write(String id, int bytes) throws IOException {
    long next = store.highestSequenceNr(id) + 1;
    store.write(new JournalRecord.Write(id, next, List.of(new byte[bytes])));
    store.commit();
    store.maintain();
    return next;
  }

  /** Gives the cleaner a step for every segment, as an idle committer does. */
  private void idle() throws IOException {
    store.commit();
    for (int steps = disk.list().size(); steps > 0; steps--) {
      store.maintain();
    }
  }

  private void fillWithDeletedEventsForAConsumer() throws IOException {
    store.seen("view", 0);
    while (store.hasSpace()) {
      store.deleteTo("a", write("a", 1000));
    }
    idle();
    assertThat(store.hasSpace()).isFalse();
  }

  @Test
  void shortLivedActorsLeaveOnlyTheirIds() throws IOException {
    disk.capacity = Long.MAX_VALUE;
    settings = new StoreSettings(settings.log(), SEGMENT / 4, 0.5);
    open();
    int actors = 3000;
    for (int i = 0; i < actors; i++) {
      store.write(new JournalRecord.Write("cart|" + i, 1, Collections.nCopies(4, new byte[500])));
      store.deleteTo("cart|" + i, 4);
      store.commit();
      store.maintain();
    }
    assertThat(store.log().end()).isGreaterThan(6_000_000);
    assertThat(disk.usedBytes()).isLessThan(actors * 200L + 3 * SEGMENT);
  }

  @Test
  void massDeletionIsReclaimedWithoutFurtherWrites() throws IOException {
    disk.capacity = Long.MAX_VALUE;
    open();
    for (int i = 0; i < 300; i++) {
      write(i % 10 == 0 ? "kept" : "deleted", 1000);
    }
    store.deleteTo("deleted", Long.MAX_VALUE);
    idle();
    assertThat(disk.usedBytes()).isLessThan(2 * 30_000 + 2 * SEGMENT);
    assertThat(store.addresses("kept", 1, 99, 99)).hasSize(30);
  }

  @Test
  void fullDiskRecoversWhenTheConsumerCatchesUp() throws IOException {
    open();
    fillWithDeletedEventsForAConsumer();
    store.seen("view", store.log().end() - 1);
    idle();
    assertThat(disk.usedBytes()).isLessThan(3 * SEGMENT);
  }

  @Test
  void fullDiskRecoversAfterARestart() throws IOException {
    open();
    fillWithDeletedEventsForAConsumer();
    store.forget("view");
    killAndOpen();
    idle();
    assertThat(disk.usedBytes()).isLessThan(3 * SEGMENT);
  }

  @Test
  void diskSmallerThanASegmentRecovers() throws IOException {
    settings = new StoreSettings(LogSettings.defaults(), 1 << 20, 0.5).withReserve(32 << 10);
    open();
    while (store.hasSpace()) {
      write("a", 1000);
    }
    store.deleteTo("a", Long.MAX_VALUE);
    idle();
    assertThat(disk.usedBytes()).isLessThan(1000);
  }

  @Test
  void copyThatDoesNotFitWaitsForSpace() throws IOException {
    settings = settings.withReserve(4000);
    open();
    for (int i = 0; i < 20; i++) {
      write(i % 4 == 0 ? "kept" : "deleted", 1000);
    }
    store.deleteTo("deleted", Long.MAX_VALUE);
    store.commit();
    disk.capacity = disk.usedBytes() + 2000;
    idle();
    assertThat(disk.list()).contains("00000000000000000000.log");
    disk.capacity += 10_000;
    idle();
    assertThat(disk.list()).doesNotContain("00000000000000000000.log");
  }

  @Test
  void writeThatWouldUseTheReserveIsNotAdmitted() throws IOException {
    open();
    assertThat(store.admits(List.of(new JournalRecord.Write("a", 1, List.of(new byte[200 << 10])))))
        .isTrue();
    assertThat(store.admits(List.of(new JournalRecord.Write("a", 1, List.of(new byte[240 << 10])))))
        .isFalse();
  }

  @Test
  void newConsumerDoesNotPreventTheNextStart() throws IOException {
    open();
    long last = 0;
    while (store.hasSpace()) {
      last = write("a", 1000);
    }
    store.close();
    open();
    store.deleteTo("a", last - 10);
    idle();
    store.seen("view", 0);
    killAndOpen();
    assertThat(store.addresses("a", 1, last, 999)).hasSize(10);
  }

  @Test
  void copiesDoNotCountAsConsumerLag() throws IOException {
    disk.capacity = Long.MAX_VALUE;
    settings = new StoreSettings(settings.log(), 4096, 0.5).withConsumerLag(20_000);
    open();
    for (int i = 0; i < 300; i++) {
      write(i % 3 == 0 ? "kept" : "deleted", 1000);
    }
    store.seen("view", store.log().end() - 1);
    write("unseen", 10);
    store.deleteTo("deleted", Long.MAX_VALUE);
    long end = store.log().end();
    idle();
    assertThat(store.log().end()).isGreaterThan(end + 80_000);
    assertThat(warnings).isEmpty();
  }

  @Test
  void caughtUpConsumerDoesNotHoldCopies() throws IOException {
    disk.capacity = Long.MAX_VALUE;
    open();
    for (int i = 0; i < 300; i++) {
      write(i % 3 == 2 ? "kept" : "deleted", 1000);
    }
    store.seen("view", store.page(0, ALL, 999).places().getLast().position());
    store.deleteTo("deleted", Long.MAX_VALUE);
    idle();
    store.deleteTo("kept", Long.MAX_VALUE);
    idle();
    assertThat(disk.usedBytes()).isLessThan(3 * SEGMENT);
  }

  @Test
  void consumerPastTheEndOfATruncatedLogMissesNoNewEvent() throws IOException {
    open();
    write("a", 10);
    byte[] shortLog = disk.files.content("00000000000000000000.log");
    write("a", 5000);
    store.seen("view", store.log().end() - 1);
    disk.files.put("00000000000000000000.log", shortLog);
    killAndOpen();
    store.deleteTo("b", write("b", 10));
    idle();
    assertThat(store.page(0, ALL, 9).places()).hasSize(2);
  }
}

package dev.troupe.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.log.storage.FaultyStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OffsetsTest {

  private static JournalStore open(FaultyStorage storage) throws IOException {
    return JournalStore.open(storage, StoreSettings.defaults(), () -> 0, p -> {}, w -> {});
  }

  /** Runs one process that writes this many events, and returns the offsets of all events. */
  private static List<Long> run(FaultyStorage storage, long seed, int events) throws IOException {
    try (JournalStore store = open(storage)) {
      store.startEpoch(seed);
      return write(store, events);
    }
  }

  private static List<Long> write(JournalStore store, int events) throws IOException {
    for (int i = 0; i < events; i++) {
      store.write(
          new JournalRecord.Write("a", store.highestSequenceNr("a") + 1, List.of(new byte[10])));
      store.commit();
    }
    List<Long> offsets = new ArrayList<>();
    for (Page.Place place :
        store.page(0, new Selection(id -> true, Optional.empty()), 999).places()) {
      offsets.add(store.offsets().offsetOf(place.position()));
      assertThat(store.positionOf(offsets.getLast())).isEqualTo(place.position());
    }
    return offsets;
  }

  @Test
  void offsetsFromBeforeEpochsAndFromEarlierProcessesStayValid() throws IOException {
    var storage = new FaultyStorage();
    List<Long> offsets;
    try (JournalStore withoutEpochs = open(storage)) {
      offsets = write(withoutEpochs, 2);
    }
    assertThat(offsets.getFirst()).isEqualTo(68);
    for (int process = 1; process <= 5; process++) {
      List<Long> later = run(storage, process, 2);
      assertThat(later).isSorted().startsWith(offsets.toArray(Long[]::new));
      offsets = later;
    }
  }

  @Test
  void offsetsIssuedAfterABackupAreRejectedOnceItIsRestored() throws IOException {
    var storage = new FaultyStorage();
    JournalStore running = open(storage);
    running.startEpoch(1);
    List<Long> backedUp = write(running, 3);
    FaultyStorage backup = storage.copy();
    write(running, 3);
    running.close();
    List<Long> lost = run(storage, 2, 3).subList(3, 9);

    assertThat(run(backup, 3, 50)).startsWith(backedUp.toArray(Long[]::new));
    JournalStore restored = open(backup);
    for (long offset : lost) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> restored.positionOf(offset))
          .withMessageContaining("offset " + offset + " is unknown");
    }
  }

  @Test
  void epochsErasuresAndTheirCheckpointSectionKeepTheirFormat() throws IOException {
    var epoch = new JournalRecord.Epoch(32, 1L << 40, true);
    var erasure = new JournalRecord.Erasure("a");
    String epochFields = "0000000000000020" + "0000010000000000" + "01";
    assertThat(epoch.encode()).isEqualTo(bytes("0105" + epochFields));
    assertThat(erasure.encode()).isEqualTo(bytes("0104" + "0000000161"));
    Index index = Index.decode(bytes("000000" + "01" + epochFields + "44" + "01" + "60"));
    assertThat(index.offsets().epochs()).containsExactly(epoch);
    assertThat(index.isLatestOnly()).isTrue();
    assertThat(index.encode())
        .containsExactly(bytes("000000" + "01" + epochFields + "44" + "01" + "60"));
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
  }
}

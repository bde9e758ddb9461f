package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Admin.Erase;
import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.BeginRestore;
import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.EndRestore;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.ReadState;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.Restore;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Journal.State;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.state.EntityKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chunks of large values in one replica: which are accepted, and which survive compaction. */
class ChunksTest {

  private static final String ID = "cart";
  private static final long WRITER = 7;
  private static final int BYTES = 50_000;

  private OneGroup group;

  @BeforeEach
  void claim(@TempDir Path folder) throws IOException {
    group = new OneGroup(folder);
    group.change(new Claim(ID, WRITER, 1));
    group.saveAndRestart(); // a small first file, with which the next one is merged
  }

  private Object upload(ChunkId chunk) {
    return group.change(new SaveChunk(ID, WRITER, chunk, new byte[BYTES]));
  }

  private ChunkId uploaded(boolean ofState, long number, long upload) {
    var chunk = new ChunkId(ofState, number, upload, 0);
    upload(chunk);
    return chunk;
  }

  private ChunkId committed(boolean ofState, long number, long upload) {
    ChunkId chunk = uploaded(ofState, number, upload);
    byte[] reference = new ChunkedValue(upload, BYTES, 1).bytes();
    group.change(
        ofState
            ? new SaveState(ID, number, upload, List.of(), reference, 1)
            : new Append(ID, WRITER, List.of(new Event(number, List.of(), reference))));
    return chunk;
  }

  private boolean exists(ChunkId chunk) {
    return ((Part) group.ask(new ReadChunk(ID, chunk))).bytes().length > 0;
  }

  @Test
  void compactionDropsTheChunksOfDeletedAndSupersededEvents() throws IOException {
    ChunkId deleted = committed(false, 1, 10);
    ChunkId abandoned = uploaded(false, 2, 20);
    ChunkId live = committed(false, 2, 21);
    ChunkId notRestoredYet = uploaded(false, 3, 30);
    ChunkId afterAGap = committed(false, 4, 40);
    ChunkId inProgress = uploaded(false, 5, 50);
    group.change(new DeleteEvents(ID, WRITER, 1));
    group.saveAndRestart();
    assertThat(List.of(deleted, abandoned)).noneMatch(this::exists);
    assertThat(List.of(live, notRestoredYet, afterAGap, inProgress)).allMatch(this::exists);
  }

  @Test
  void compactionDropsTheChunksOfReplacedStates() throws IOException {
    ChunkId replaced = committed(true, 1, 10);
    ChunkId loser = uploaded(true, 2, 20);
    ChunkId live = committed(true, 2, 21);
    ChunkId inProgress = uploaded(true, 3, 30);
    group.saveAndRestart();
    assertThat(List.of(replaced, loser)).noneMatch(this::exists);
    assertThat(List.of(live, inProgress)).allMatch(this::exists);
  }

  @Test
  void chunksOfAWriteThatCannotSucceedAreRejected() {
    assertThat(upload(new ChunkId(true, 2, 10, 0))).isInstanceOf(Refused.class);
    group.change(new Claim(ID, WRITER + 1, 1));
    assertThat(upload(new ChunkId(false, 1, 11, 0))).isInstanceOf(Fenced.class);
  }

  @Test
  void stateIsRejectedIfAnErasureHasRemovedItsChunks() {
    uploaded(true, 1, 10);
    group.change(new Erase(ID, WRITER, 0, Long.MAX_VALUE, List.of()));
    byte[] reference = new ChunkedValue(10, BYTES, 1).bytes();

    assertThat(group.change(new SaveState(ID, 1, 10, List.of(), reference, 1)))
        .isInstanceOf(Refused.class);
    assertThat(((State) group.ask(new ReadState(ID))).revision()).isZero();
  }

  /** A backup has an event's chunks before the event, but after the id's deletion mark. */
  @Test
  void compactionDuringARestoreKeepsTheChunksOfEventsThatAConsumerNeeds() throws IOException {
    group.change(new BeginRestore(9));
    group.change(new SetConsumer("view", Optional.of(0L), Slices.ALL));
    group.change(new Restore(9, deletedUpToTwo(List.of())));
    var chunk = new ChunkId(false, 2, 20, 0);
    group.change(new SaveChunk(ID, Journal.NO_WRITER, chunk, new byte[BYTES]));
    group.saveAndRestart();
    var event = new Event(2, List.of(), new ChunkedValue(20, BYTES, 1).bytes());
    group.change(new Restore(9, deletedUpToTwo(List.of(new Placed(5000, event)))));
    group.change(new EndRestore(9, 6000));

    assertThat(exists(chunk)).isTrue();
  }

  private static Entity deletedUpToTwo(List<Placed> events) {
    return new Entity(ID, 2, 2, events, Optional.empty(), Found.NONE);
  }

  /** A restore that was interrupted after it had ended in some groups sends everything again. */
  @Test
  void chunksOfARestoreThatHasEndedAreIgnored() {
    committed(true, 1, 10);
    var chunk = new ChunkId(true, 1, 11, 0);

    assertThat(group.change(new SaveChunk(ID, Journal.NO_WRITER, chunk, new byte[BYTES])))
        .isEqualTo(new Done());
    assertThat(exists(chunk)).isFalse();
  }

  @Test
  void referencesAndKeysKeepTheirStoredFormat() {
    var hex = HexFormat.of();
    assertThat(hex.formatHex(new ChunkedValue(1, 2, 3).bytes()))
        .isEqualTo("7f6368756e6b656401" + "0000000000000001" + "00000002" + "00000003");
    assertThat(hex.formatHex(new EntityKeys("a").chunk(new ChunkId(true, 1, 2, 3))))
        .isEqualTo("000161" + "71" + "0000000000000001" + "0000000000000002" + "00000003");
  }
}

package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.FindSnapshot;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.protocol.RefusedException;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.ForwardingStorage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalMachineTest {

  private static final Range ALL = new Range(0, Long.MAX_VALUE, 0, Long.MAX_VALUE);

  @TempDir private Path folder;
  private final List<String> fetched = new ArrayList<>();
  private JournalMachine machine;
  private long index;
  private boolean isHelping;

  private final class Helping implements GroupFiles.Helper {
    @Override
    public void fetch(List<String> files) {
      fetched.addAll(files);
    }

    @Override
    public void damaged(GroupFiles files, IOException cause) {
      throw new AssertionError(cause);
    }

    @Override
    public void merge(LsmTree.Writing writing) {
      try {
        isHelping = true;
        writing.write();
        isHelping = false;
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }
  }

  @BeforeEach
  void open() throws IOException {
    machine = in("here");
  }

  private JournalMachine in(String name) throws IOException {
    return new JournalMachine(FileStorage.open(folder.resolve(name)), new Helping(), Duration.ZERO);
  }

  private Object change(Journal.Change change) {
    var one = new Changes(List.of(Journal.CODEC.bytes(change)));
    var answers = (Answers) Journal.CODEC.message(machine.apply(++index, Journal.CODEC.bytes(one)));
    return Journal.CODEC.message(answers.all().getFirst());
  }

  private Object ask(Journal.Query question) {
    return Journal.CODEC.message(machine.query(Journal.CODEC.bytes(question)));
  }

  private static Event event(long number) {
    return new Event(number, List.of(), ("event " + number).getBytes(StandardCharsets.UTF_8));
  }

  private static Append append(long writer, long... numbers) {
    return new Append(
        "cart", writer, LongStream.of(numbers).mapToObj(JournalMachineTest::event).toList());
  }

  private List<Long> events() {
    return ((Page) ask(new ReadEvents("cart", 1, Long.MAX_VALUE)))
        .events().stream().map(Event::number).toList();
  }

  /** Its author may be among the members that the earlier decision has downed. */
  private record Newer() {}

  @Test
  void refusalsKeepTheirCodesWhenReworded() {
    byte[] newer = new CborRecords(JournalMachineTest.class).bytes(new Newer());
    byte[] change =
        Journal.CODEC.bytes(new Journal.SetConsumer("view", Optional.of(1L), Slices.ALL));

    assertCode(catchThrowable(() -> machine.query(newer)).getMessage(), Code.UNKNOWN_REQUEST);
    assertCode(machine.fault(newer, 0).orElseThrow(), Code.UNKNOWN_REQUEST);
    assertCode(
        machine.fault(Journal.CODEC.bytes(new Journal.Changes(List.of(change))), 0).orElseThrow(),
        Code.NEEDS_UPGRADE);
    assertThat(Code.of(Code.OTHER.attachTo(Journal.DAMAGED))).isEqualTo(Code.OTHER);
  }

  private static void assertCode(String sent, Code code) {
    assertThat(Code.of(sent.replaceAll("[a-z]", "x"))).isEqualTo(code);
    assertThat(new RefusedException(code, sent).getMessage()).doesNotContain(code.name());
  }

  @CborRecords.StoredAs("journal.refused")
  private record ReleasedRefusal(String why) {}

  @Test
  void releasedAndCurrentNodesReadEachOthersRefusals() {
    var released = new CborRecords(JournalMachineTest.class);
    var old = new ReleasedRefusal("the consumer was evicted");
    var current = new Journal.Refused(Journal.EVICTED, Optional.of(Code.EVICTED));

    assertThat(released.message(Journal.CODEC.bytes(current))).isEqualTo(old);
    assertThat(Journal.CODEC.message(Journal.CODEC.bytes(current))).isEqualTo(current);
    assertThat(Journal.CODEC.message(released.bytes(old)))
        .isEqualTo(new Journal.Refused(old.why(), Optional.empty()));
  }

  @Test
  void downingThatIgnoresAnEarlierDecisionHasNoEffect() {
    var first = new Admin.Downed(1, List.of(7L));
    assertThat(change(new Admin.Down(0, List.of(7L)))).isEqualTo(first);
    assertThat(change(new Admin.Down(0, List.of(8L)))).isEqualTo(first);
    change(new Admin.Down(1, List.of(9L)));
    assertThat(ask(new Admin.ReadDowned())).isEqualTo(new Admin.Downed(2, List.of(9L, 7L)));
  }

  @Test
  void replacedWriterIsFenced() {
    change(new Claim("cart", 7, 4));
    assertThat(change(append(7, 1, 2))).isEqualTo(new Done());
    assertThat(change(new Claim("cart", 8, 4))).extracting("highest").isEqualTo(2L);
    // Its successor has recovered but not written, so the next sequence number is still free.
    assertThat(change(append(7, 3))).isEqualTo(new Fenced());
    assertThat(change(new DeleteEvents("cart", 7, 2))).isEqualTo(new Fenced());
    assertThat(change(save(7, 2, "old"))).isEqualTo(new Fenced());
    assertThat(change(new DeleteSnapshots("cart", 7, ALL))).isEqualTo(new Fenced());
    assertThat(change(append(0, 3))).isEqualTo(new Fenced());
    assertThat(change(append(8, 3))).isEqualTo(new Done());
    assertThat(events()).containsExactly(1L, 2L, 3L);
  }

  private static SavePart save(long writer, long number, String state) {
    byte[] bytes = state.getBytes(StandardCharsets.UTF_8);
    return new SavePart("cart", writer, new Snapshot(number, 1000 + number), 0, 1, bytes);
  }

  @Test
  void retriedWriteIsAppliedOnce() {
    change(new Claim("cart", 7, 4));
    change(append(7, 1, 2));
    assertThat(change(append(7, 1, 2))).isEqualTo(new Done());
    assertThat(events()).containsExactly(1L, 2L);
    var other = new Event(2, List.of(), new byte[] {1});
    assertThat(change(new Append("cart", 7, List.of(other)))).isInstanceOf(Refused.class);
  }

  @Test
  void claimWithAnotherNumberOfGroupsIsRejected() {
    change(new Claim("cart", 7, 4));
    assertThat(change(new Claim("other", 8, 8)))
        .isInstanceOfSatisfying(
            Refused.class, no -> assertThat(no.why()).contains("groups = 4, not 8"));
  }

  @Test
  void deletedEventsAreDroppedAndTheirNumbersAreNotReused() throws IOException {
    change(new Claim("cart", 7, 4));
    for (int i = 1; i <= 300; i++) {
      change(new Append("cart", 7, List.of(new Event(i, List.of(), new byte[1000]))));
      if (i % 10 == 0) {
        change(new DeleteEvents("cart", 7, i - 5));
        saveLog(machine);
      }
    }
    assertThat(events()).containsExactly(296L, 297L, 298L, 299L, 300L);
    assertThat(sizeOnDisk()).isLessThan(100_000); // of 300,000 that were written
    change(new DeleteEvents("cart", 7, Long.MAX_VALUE));
    assertThat(events()).isEmpty();
    assertThat(change(new Claim("cart", 8, 4))).extracting("highest").isEqualTo(300L);
  }

  /** With long tags, so that the order takes most of the space. */
  @Test
  void deletedEventsAreRemovedFromTheOrder() throws IOException {
    change(new Claim("cart", 7, 4));
    change(new Claim("kept", 9, 4));
    change(new Append("kept", 9, List.of(event(1))));
    for (int i = 1; i <= 300; i++) {
      var event = new Event(i, List.of("x".repeat(1000)), new byte[1]);
      change(new Append("cart", 7, List.of(event)));
      if (i % 10 == 0) {
        change(new DeleteEvents("cart", 7, i - 1));
        assertThat(order()).containsExactly("kept 1", "cart " + i);
        saveLog(machine);
      }
    }
    assertThat(order()).containsExactly("kept 1", "cart 300");
    assertThat(sizeOnDisk()).isLessThan(100_000); // of 300,000 that were written
  }

  private List<String> order() {
    var question = new ReadOrder(Journal.Kind.EVENTS, 0, Journal.Wanted.ALL);
    return ((OrderedPage) ask(question))
        .found().stream().map(it -> it.id() + " " + it.number()).toList();
  }

  private long sizeOnDisk() throws IOException {
    var disk = FileStorage.open(folder.resolve("here"));
    long size = 0;
    for (var file : disk.list()) {
      size += disk.size(file);
    }
    return size;
  }

  private static byte[] saveLog(JournalMachine machine) throws IOException {
    var to = new ByteArrayOutputStream();
    machine.beginSnapshot().writeTo(to);
    machine.snapshotSaved();
    return to.toByteArray();
  }

  @Test
  void longHistoriesAreReadPageByPage() {
    change(new Claim("cart", 7, 4));
    for (int i = 1; i <= 5; i++) {
      change(new Append("cart", 7, List.of(new Event(i, List.of(), new byte[60_000]))));
    }
    var first = (Page) ask(new ReadEvents("cart", 1, 4));
    assertThat(first.events()).extracting(Event::number).containsExactly(1L);
    assertThat(first.isLast()).isFalse();
    var last = (Page) ask(new ReadEvents("cart", 4, 4));
    assertThat(last.events()).extracting(Event::number).containsExactly(4L);
    assertThat(last.isLast()).isTrue();
  }

  @Test
  void snapshotBecomesVisibleWithItsLastPart() {
    change(new Claim("cart", 7, 4));
    change(save(7, 10, "ten"));
    var next = new Snapshot(20, 1020);
    change(new SavePart("cart", 7, next, 0, 2, new byte[] {1}));
    assertThat(ask(new FindSnapshot("cart", ALL))).isEqualTo(new Found(new Snapshot(10, 1010), 1));
    change(new SavePart("cart", 7, next, 1, 2, new byte[] {2}));
    assertThat(ask(new FindSnapshot("cart", ALL))).isEqualTo(new Found(next, 2));
    assertThat(((Part) ask(new ReadPart("cart", next, 1))).bytes()).containsExactly(2);
    change(new DeleteSnapshots("cart", 7, new Range(11, 30, 0, Long.MAX_VALUE)));
    assertThat(ask(new FindSnapshot("cart", ALL))).isEqualTo(new Found(new Snapshot(10, 1010), 1));
  }

  private byte[] part(Snapshot of, int part) {
    return ((Part) ask(new ReadPart("cart", of, part))).bytes();
  }

  /** An actor may save a snapshot again after recovery, and crash midway. */
  @Test
  void snapshotIsReplacedOnlyByACompleteOne() {
    change(new Claim("cart", 7, 4));
    var first = new Snapshot(10, 1010);
    change(new SavePart("cart", 7, first, 0, 2, new byte[] {1}));
    change(new SavePart("cart", 7, first, 1, 2, new byte[] {2}));
    var second = new Snapshot(10, 1020);
    change(new SavePart("cart", 7, second, 0, 2, new byte[] {3}));
    assertThat(ask(new FindSnapshot("cart", ALL))).isEqualTo(new Found(first, 2));
    assertThat(part(first, 0)).containsExactly(1);
    change(new SavePart("cart", 7, second, 1, 2, new byte[] {4}));
    assertThat(ask(new FindSnapshot("cart", ALL))).isEqualTo(new Found(second, 2));
    assertThat(part(second, 0)).containsExactly(3);
    assertThatThrownBy(() -> part(first, 0)).hasMessageContaining("was deleted");
    var third = new Snapshot(10, 1030);
    change(new SavePart("cart", 7, third, 0, 1, new byte[] {5}));
    assertThat(ask(new FindSnapshot("cart", ALL))).isEqualTo(new Found(third, 1));
    assertThat(part(third, 0)).containsExactly(5);
    assertThatThrownBy(() -> part(second, 1)).hasMessageContaining("was deleted");
  }

  @Test
  void memberInstallsASnapshotOnlyWhenItHasTheFiles() throws IOException {
    change(new Claim("cart", 7, 4));
    change(append(7, 1, 2, 3));
    byte[] snapshot = saveLog(machine);
    var here = FileStorage.open(folder.resolve("here"));
    machine = in("there");
    assertThat(machine.isReadyFor(new ByteArrayInputStream(snapshot))).isFalse();
    assertThat(fetched).isEqualTo(here.list());
    for (String file : fetched) {
      Files.copy(folder.resolve("here").resolve(file), folder.resolve("there").resolve(file));
    }
    assertThat(machine.isReadyFor(new ByteArrayInputStream(snapshot))).isTrue();
    machine.restore(snapshot);
    assertThat(events()).containsExactly(1L, 2L, 3L);
    assertThat(change(append(7, 4))).isEqualTo(new Done());
  }

  /** Deleting gigabytes takes seconds, during which the member would not respond. */
  @Test
  void filesAreDeletedByTheHelperAlone() throws IOException {
    var deletions = new ArrayList<Boolean>();
    var disk =
        new ForwardingStorage(FileStorage.open(folder.resolve("watched"))) {
          @Override
          public void delete(String file) throws IOException {
            deletions.add(isHelping);
            super.delete(file);
          }
        };
    machine = new JournalMachine(disk, new Helping(), Duration.ZERO);
    for (int i = 1; i <= 10; i++) {
      change(append(0, i));
      saveLog(machine);
    }
    assertThat(deletions).containsOnly(true);
  }

  /** A group that is idle afterwards saves no other snapshot. */
  @Test
  void filesDiscardedDuringAMergeAreDeletedAfterIt() throws IOException {
    var discarded = new ArrayList<Path>();
    var disk =
        new ForwardingStorage(FileStorage.open(folder.resolve("busy"))) {
          @Override
          public void rename(String from, String to) throws IOException {
            if (isHelping) {
              discarded.add(Files.createTempFile(folder.resolve("busy"), "table", ".gone"));
            }
            super.rename(from, to);
          }
        };
    machine = new JournalMachine(disk, new Helping(), Duration.ZERO);
    for (int i = 1; i <= 10 && discarded.isEmpty(); i++) {
      change(append(0, i));
      saveLog(machine);
    }
    assertThat(discarded).isNotEmpty().noneMatch(Files::exists);
  }
}

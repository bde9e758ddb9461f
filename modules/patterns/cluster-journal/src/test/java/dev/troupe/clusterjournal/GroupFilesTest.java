package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scrubbing, compaction and repair of one member's files, without a log. */
class GroupFilesTest {

  @TempDir private Path folder;

  /** A member that runs its background jobs at once. */
  private final class Member implements GroupFiles.Helper {
    private final Path path;
    private final Storage storage;
    private final JournalMachine machine;
    private final List<IOException> damage = new ArrayList<>();

    Member(String name) throws IOException {
      path = folder.resolve(name);
      storage = FileStorage.open(path);
      machine = new JournalMachine(storage, this, Duration.ZERO);
    }

    @Override
    public void fetch(List<String> files) {}

    @Override
    public void merge(LsmTree.Writing writing) {
      try {
        writing.write();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void damaged(GroupFiles files, IOException cause) {
      damage.add(cause);
    }

    void apply(long index, Change change) {
      machine.apply(index, Journal.CODEC.bytes(new Changes(List.of(Journal.CODEC.bytes(change)))));
    }

    Object ask(Query question) {
      return Journal.CODEC.message(machine.query(Journal.CODEC.bytes(question)));
    }

    List<Long> consumable() {
      var page = (OrderedPage) ask(new ReadOrder(Journal.Kind.EVENTS, 0, Wanted.ALL));
      return page.found().stream().map(Ordered::number).toList();
    }

    byte[] snapshot() throws IOException {
      var image = new ByteArrayOutputStream();
      machine.beginSnapshot().writeTo(image);
      machine.snapshotSaved();
      return image.toByteArray();
    }

    /** Does what {@code Maintenance} does in an idle group, and returns the last index. */
    long maintain(long index) throws IOException {
      for (int tick = 0; tick < 6; tick++) {
        if (machine.files().needsCheckpoint()) {
          apply(++index, AdvancePosition.CHECKPOINT);
          assertThat(machine.wantsSnapshot()).isTrue();
          snapshot();
        }
        machine.files().scrub();
      }
      return index;
    }

    long bytes() throws IOException {
      long bytes = 0;
      for (String file : storage.list()) {
        bytes += storage.size(file);
      }
      return bytes;
    }

    void copyFrom(Member source) throws IOException {
      for (String file : source.machine.files().offer()) {
        Files.copy(
            source.path.resolve(file), path.resolve(file), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static Append append(long number) {
    return new Append("cart", 0, List.of(new Event(number, List.of(), new byte[10_000])));
  }

  private Member withFiveEvents() throws IOException {
    var member = new Member("member");
    for (int i = 1; i <= 5; i++) {
      member.apply(i, append(i));
    }
    member.snapshot();
    return member;
  }

  @Test
  void idleGroupFreesDeletedEventsAndThenStopsTakingSnapshots() throws IOException {
    Member member = withFiveEvents();
    member.apply(6, new DeleteEvents("cart", 0, 5));
    long index = member.maintain(6);
    assertThat(member.bytes()).isLessThan(2000);
    assertThat(member.maintain(index)).isEqualTo(index);
  }

  @Test
  void deletedEventsAreKeptUntilEveryConsumerHasPassedThem() throws IOException {
    Member member = withFiveEvents();
    var page = (OrderedPage) member.ask(new ReadOrder(Journal.Kind.EVENTS, 0, Wanted.ALL));
    member.apply(6, new SetConsumer("fast", Optional.of(page.newest()), Slices.ALL));
    member.apply(
        7, new SetConsumer("slow", Optional.of(page.found().get(3).position()), Slices.ALL));
    member.apply(8, new DeleteEvents("cart", 0, 5));
    long index = member.maintain(8);
    assertThat(member.consumable()).containsExactly(5L);
    assertThat(member.bytes()).isBetween(10_000L, 12_000L);
    assertThat(((Page) member.ask(new ReadEvents("cart", 1, 5))).events()).isEmpty();
    member.apply(index + 1, new SetConsumer("slow", Optional.empty(), Slices.ALL));
    assertThat(member.consumable()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.LEVEL_2, FeatureLevel.LEVEL_3})
  void compactionIgnoresConsumersOfOtherSlicesFromFeatureLevelThree(int level) throws IOException {
    Member member = withFiveEvents();
    member.machine.featureLevelIs(level);
    member.apply(
        6,
        new SetConsumer(
            "view",
            Optional.of(0L),
            Slices.ALL,
            Optional.of(Slices.of("other")),
            Optional.empty()));
    member.apply(7, new DeleteEvents("cart", 0, 5));
    member.maintain(7);
    assertThat(member.bytes() < 2000).isEqualTo(level == FeatureLevel.LEVEL_3);
  }

  @Test
  void consumersAndTaggedDeletionsRequireFeatureLevelOne() throws IOException {
    var member = new Member("member");
    var consumer = new SetConsumer("any", Optional.empty(), Slices.ALL);
    byte[] command = Journal.CODEC.bytes(new Changes(List.of(Journal.CODEC.bytes(consumer))));
    for (int level = FeatureLevel.INITIAL; level <= FeatureLevel.LEVEL_1; level++) {
      assertThat(member.machine.fault(command, level).isEmpty()).isEqualTo(level > 0);
      member.machine.featureLevelIs(level);
      String id = "level-" + level;
      member.apply(2 * level + 1, new SaveState(id, 1, 1, List.of("tag"), new byte[20], 1));
      member.apply(2 * level + 2, new SaveState(id, 2, 2, List.of(), new byte[9], 1));
    }
    var page =
        (OrderedPage) member.ask(new ReadOrder(Journal.Kind.STATES, 0, Wanted.tagged("tag")));
    assertThat(page.found()).extracting(Ordered::id).containsExactly("level-1");
  }

  @Test
  void damageIsFoundByAScrubAndReportedByARead() throws IOException {
    Member member = withFiveEvents();
    try (var file =
        new RandomAccessFile(
            member.path.resolve(member.storage.list().getFirst()).toFile(), "rw")) {
      file.seek(100);
      file.write(1);
    }
    assertThatThrownBy(member.machine.files()::scrub).isInstanceOf(CorruptFileException.class);
    assertThatThrownBy(member::consumable).hasMessageContaining(Journal.DAMAGED);
    assertThat(member.damage).hasSize(1);
  }

  @Test
  void repairedMemberSkipsTheEntriesThatItsNewFilesContain() throws IOException {
    var damaged = new Member("damaged");
    var peer = new Member("peer");
    // Applied a second time, the deletion would cover the event after it.
    var log = List.<Change>of(append(1), new DeleteEvents("cart", 0, Long.MAX_VALUE), append(2));
    damaged.apply(1, log.getFirst());
    byte[] snapshot = damaged.snapshot();
    for (int i = 0; i < log.size(); i++) {
      peer.apply(i + 1, log.get(i));
    }
    peer.snapshot();
    damaged.copyFrom(peer);
    GroupFiles.writeRepair(damaged.storage, peer.machine.files().offer());

    var restarted = new Member("damaged");
    restarted.machine.restore(snapshot);
    restarted.apply(2, log.get(1));
    assertThatThrownBy(restarted::snapshot).as("ahead of the log").isInstanceOf(IOException.class);
    restarted.apply(3, log.get(2));
    restarted.apply(4, append(3));
    assertThat(restarted.consumable()).containsExactly(2L, 3L);
    restarted.snapshot();
    restarted.apply(5, append(4));
    restarted.snapshot();
    assertThat(restarted.storage.list()).doesNotContain("repair");
  }

  @Test
  void filesOfASupersededSnapshotDoNotPileUp() throws IOException {
    var leader = new Member("leader");
    var follower = new Member("follower");
    for (int i = 1; i <= 20; i++) {
      leader.apply(i, append(i));
      byte[] snapshot = leader.snapshot();
      assertThat(follower.machine.isReadyFor(new ByteArrayInputStream(snapshot))).isFalse();
      follower.copyFrom(leader);
    }
    assertThat(follower.storage.list()).hasSameElementsAs(leader.machine.files().offer());
  }
}

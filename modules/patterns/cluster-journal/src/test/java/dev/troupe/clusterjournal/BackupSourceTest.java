package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.backup.BackupFile;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.backup.ErasedEntities;
import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.Archive.Section;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.BeginRestore;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.EndRestore;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.Restore;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.journal.EventCodec;
import dev.troupe.log.storage.FileStorage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actors write, save and delete, and groups split, and a backup has them at any step of that. */
class BackupSourceTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final int PARTS = 3;
  private static final Admin.Catalog CATALOG =
      new Admin.Catalog(new Admin.Layout(1, List.of()), List.of(), List.of(), 0);

  @TempDir private Path folder;

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static byte[] event(long number) {
    var codec = new EventCodec((ExtendedActorSystem) Adapter.toClassic(KIT.system()));
    var payload = "x".repeat(20_000);
    return codec.encode(
        PersistentRepr.apply(payload, number, "any", "", false, ActorRef.noSender(), ""));
  }

  private static byte[] bytes(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  /** The state of each is the number of its last event. */
  private static final class Actors {
    private final Splitting groups;
    private final Random random;
    private final Map<String, Long> states = new TreeMap<>();

    Actors(Splitting groups, Random random) {
      this.groups = groups;
      this.random = random;
      for (int i = 0; i < 5; i++) {
        groups.ask(new Claim(i + "-cart", 7, 1));
        states.put(i + "-cart", 0L);
      }
    }

    void write(int events) {
      for (int i = 0; i < events; i++) {
        String id = random.nextInt(states.size()) + "-cart";
        long number = states.merge(id, 1L, Long::sum);
        groups.ask(new Append(id, 7, List.of(new Event(number, List.of(), event(number)))));
        if (number % 4 == 0) {
          for (int part = 0; part < PARTS; part++) {
            var snapshot = new Snapshot(number, number);
            groups.ask(new SavePart(id, 7, snapshot, part, PARTS, bytes(number)));
          }
          groups.ask(new DeleteSnapshots(id, 7, new Range(0, number - 1, 0, number)));
          groups.ask(new DeleteEvents(id, 7, number));
        }
      }
    }
  }

  @Tag("slow")
  @Test
  void backupHasAConsistentStateOfEachActor() throws Exception {
    for (int seed = 1; seed <= 44; seed++) {
      var random = new Random(seed);
      var groups = new Splitting(folder.resolve("from-" + seed), random);
      var actors = new Actors(groups, random);
      actors.write(30);
      if (seed > 40) { // the random steps below are too few to finish a split
        groups.lead(2);
      }

      for (int round = random.nextInt(12); round > 0; round--) {
        IntStream.range(0, random.nextInt(300)).forEach(i -> groups.step());
        actors.write(random.nextInt(8));
      }
      Path own = folder.resolve("from-" + seed);
      List<Object> records;
      long end;
      try (var source =
          backUp(groups, own.resolve("base"))
              .open(name -> FileStorage.open(own.resolve(name)), step -> {})) {
        records =
            source
                .records()
                .runWith(Sink.seq(), KIT.system())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        end = source.summary().position();
        var gaps = source.summary().gaps();
        for (String id : actors.states.keySet()) {
          long newest =
              ((OrderedPage)
                      groups
                          .ask(Slices.of(id), it -> new ReadOrder(Kind.IDS, 0, Wanted.ALL.in(it)))
                          .answer())
                  .newest();
          long later = newest + 1 + Slices.slice(id);
          assertThat(later > end || gaps.stream().anyMatch(it -> it.contains(later)))
              .as("a later offset is rejected")
              .isTrue();
        }
      }
      assertThat(own.resolve("cluster-journal-0")).isEmptyDirectory();

      var next = new OneGroup(folder.resolve("to-" + seed));
      assertThat(next.change(new BeginRestore(seed))).isEqualTo(new Done());
      for (Object record : records) {
        if (record instanceof Entity entity) {
          next.change(new Restore(seed, entity));
        } else if (record instanceof SavePart part) {
          next.change(part);
        }
      }

      next.change(new EndRestore(seed, end));
      for (String id : actors.states.keySet()) {
        assertThat(recovered(next, id))
            .as("%s, seed %d", id, seed)
            .isEqualTo(actors.states.get(id));
      }
      assertThat(positions(next)).isSorted().allMatch(position -> position <= end);
    }
  }

  private static Chain backUp(Splitting groups, Path file) throws Exception {
    var records = new ArrayList<Object>();
    var marks = new TreeMap<String, Mark>();
    for (OneGroup group : groups.groups) {
      List<Object> section = group.section("cluster-journal-" + marks.size());
      var header = (Section) section.getFirst();
      marks.put(header.group(), new Mark(header.index(), 1, 0));
      records.addAll(section);
    }
    var point = new Point(1, 0, 0, 0, marks, Optional.empty());
    records.addFirst(point);
    records.add(point);
    new BackupFile(file, KIT.system())
        .write(Source.from(records), 0)
        .toCompletableFuture()
        .get(30, TimeUnit.SECONDS);
    return Chain.select(file, Optional.empty());
  }

  /** A backup of format version 4 read its pages at different times. */
  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "2, false", "2, true"})
  void entityThatIsErasedAfterItsFirstPageIsRecognised(int pages, boolean isReused) {
    var erased = new ErasedEntities();
    erased.add(CATALOG);
    erased.add(page(8, 4, Found.NONE));
    if (pages == 2) {
      erased.add(page(8, 8, new Found(new Snapshot(2, 2), PARTS)));
    }
    if (isReused) {
      erased.add(page(1, 1, Found.NONE));
    }

    assertThat(erased.ids()).containsExactly("cart");
  }

  private static Entity page(long highest, long last, Found snapshot) {
    return new Entity(
        "cart",
        highest,
        0,
        List.of(new Placed(last, new Event(last, List.of(), bytes(last)))),
        Optional.empty(),
        snapshot);
  }

  /** Recovers an actor, checks that no event is missing, and returns its last sequence number. */
  private static long recovered(OneGroup group, String id) {
    var claimed = (Claimed) group.change(new Claim(id, 8, 1));
    Found newest = claimed.newest();
    long state = newest.snapshot().number();
    for (int part = 0; part < newest.parts(); part++) {
      var read = (Part) group.ask(new ReadPart(id, newest.snapshot(), part));
      assertThat(read.bytes()).isEqualTo(bytes(state));
    }
    Page page;
    do {
      page = (Page) group.ask(new ReadEvents(id, state + 1, Long.MAX_VALUE));
      for (Event event : page.events()) {
        assertThat(event.number()).as("the next event of %s", id).isEqualTo(++state);
        assertThat(event.bytes()).isEqualTo(event(state));
      }
    } while (!page.isLast());
    assertThat(claimed.highest()).isEqualTo(state);
    return state;
  }

  private static List<Long> positions(OneGroup group) {
    var positions = new ArrayList<Long>();
    OrderedPage page;
    long seen = 0;
    do {
      page = (OrderedPage) group.ask(new ReadOrder(Kind.EVENTS, seen, Wanted.ALL));
      page.found().forEach(it -> positions.add(it.position()));
      seen = page.seenTo();
    } while (seen < page.newest());
    return positions;
  }
}

package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.backup.BackupSource;
import dev.troupe.clusterjournal.backup.ErasedEntities;
import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.BackupEnded;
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
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.Restore;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.journal.EventCodec;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actors write, save and delete, and groups split, between any two queries of a backup. */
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
    for (int seed = 1; seed <= 40; seed++) {
      var random = new Random(seed);
      var groups = new Splitting(folder.resolve("from-" + seed), random);
      var actors = new Actors(groups, random);
      actors.write(30);
      var before = new TreeMap<>(actors.states);
      var source =
          new BackupSource(
              seed,
              (slices, question) -> {
                IntStream.range(0, random.nextInt(300)).forEach(i -> groups.step());
                actors.write(random.nextInt(8));
                try {
                  return CompletableFuture.completedStage(groups.ask(slices, question));
                } catch (IllegalStateException
                    | CompletionException gone) { // as the log reports it
                  return CompletableFuture.failedStage(new IllegalArgumentException(gone));
                }
              });
      List<Object> records =
          source
              .records(CATALOG)
              .runWith(Sink.seq(), KIT.system())
              .toCompletableFuture()
              .get(60, TimeUnit.SECONDS);
      assertThat(erased(records)).isEmpty();
      var next = new OneGroup(folder.resolve("to-" + seed));
      assertThat(next.change(new BeginRestore(seed))).isEqualTo(new Done());
      for (Object record : records) {
        if (record instanceof Entity entity) {
          next.change(new Restore(seed, entity));
        } else if (record instanceof SavePart part) {
          next.change(part);
        }
      }
      long end = ((BackupEnded) records.getLast()).position();
      next.change(new EndRestore(seed, end));
      for (String id : before.keySet()) {
        assertThat(recovered(next, id))
            .as("%s, seed %d", id, seed)
            .isBetween(before.get(id), actors.states.get(id));
      }
      assertThat(positions(next)).isSorted().allMatch(position -> position <= end);
    }
  }

  private static Set<String> erased(List<Object> records) {
    var erased = new ErasedEntities();
    records.forEach(erased::add);
    return erased.ids();
  }

  /** The entity takes two pages of events, and then the parts of its snapshot. */
  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "2, false", "2, true", "4, false"})
  void entityThatIsErasedAfterItsFirstPageIsRecognised(int queries, boolean isReused)
      throws Exception {
    var groups = new Splitting(folder, new Random(1));
    groups.ask(new Claim("cart", 7, 1));
    for (long number = 1; number <= 8; number++) {
      groups.ask(new Append("cart", 7, List.of(new Event(number, List.of(), event(number)))));
    }
    for (int part = 0; part < PARTS; part++) {
      groups.ask(new SavePart("cart", 7, new Snapshot(2, 2), part, PARTS, bytes(2)));
    }
    groups.ask(new DeleteEvents("cart", 7, 2));
    var answered = new AtomicInteger();
    var source =
        new BackupSource(
            1,
            (slices, question) -> {
              if (answered.getAndIncrement() == queries) {
                groups.ask(new Admin.Erase("cart", 7, 0, Long.MAX_VALUE, List.of()));
                if (isReused) {
                  groups.ask(new Append("cart", 0, List.of(new Event(1, List.of(), event(1)))));
                }
              }
              try {
                return CompletableFuture.completedStage(groups.ask(slices, question));
              } catch (IllegalStateException gone) { // as the log reports it
                return CompletableFuture.failedStage(new IllegalArgumentException(gone));
              }
            });

    var records = source.records(CATALOG).runWith(Sink.seq(), KIT.system()).toCompletableFuture();

    assertThat(erased(records.get(30, TimeUnit.SECONDS))).containsExactly("cart");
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

  /** Otherwise the backup would retry indefinitely. */
  @Test
  void unreadableSnapshotFailsTheBackup() throws Exception {
    var groups = new Splitting(folder, new Random(1));
    new Actors(groups, new Random(1)).write(30);
    var source =
        new BackupSource(
            1,
            (slices, question) ->
                question.apply(slices) instanceof ReadPart
                    ? CompletableFuture.failedStage(new IllegalArgumentException("damaged"))
                    : CompletableFuture.completedStage(groups.ask(slices, question)));
    var records =
        source.records(Admin.Catalog.NONE).runWith(Sink.seq(), KIT.system()).toCompletableFuture();
    assertThat(records)
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableThat()
        .withMessageContaining("damaged");
  }
}

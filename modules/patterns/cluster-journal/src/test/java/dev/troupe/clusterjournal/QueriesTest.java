package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.query.JournalStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Queries over two groups while actors write. */
@Timeout(120)
class QueriesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Of different groups. */
  private static final String LOW = "Cart|low";

  private static final String HIGH = "Cart|high";

  private ActorTestKit kit;
  private ClusterReadJournal journal;

  @BeforeEach
  void start() {
    var config = ConfigFactory.parseString("troupe.cluster-read-journal.poll-interval = 20ms");
    kit = ActorTestKit.create(config.withFallback(TckConfig.in("queries")));
    journal =
        PersistenceQuery.get(kit.system())
            .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER);
    assertThat(journal.sliceForPersistenceId(LOW)).isLessThan(512);
    assertThat(journal.sliceForPersistenceId(HIGH)).isGreaterThanOrEqualTo(512);
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private ActorRef<Notes.Add> notes(String id) {
    return kit.spawn(new Notes(id));
  }

  private void add(ActorRef<Notes.Add> notes, String... texts) {
    TestProbe<Done> done = kit.createTestProbe();
    notes.tell(new Notes.Add(List.of(texts), done.ref()));
    done.receiveMessage(TIMEOUT);
  }

  private static <T> T now(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private <T> List<T> all(Source<T, NotUsed> query) {
    return now(query.runWith(Sink.seq(), kit.system()));
  }

  private <T> SinkQueueWithCancel<T> follow(Source<T, NotUsed> query) {
    return query.runWith(Sink.queue(), kit.system());
  }

  private static <T> T next(SinkQueueWithCancel<T> queue) {
    return now(queue.pull()).orElseThrow();
  }

  private static List<Object> events(List<EventEnvelope> found) {
    return found.stream().map(EventEnvelope::event).toList();
  }

  @Test
  void eventsOfOneIdAreReadByRange() {
    add(notes("one"), "a", "b", "c");
    var found = all(journal.currentEventsByPersistenceId("one", 2, Long.MAX_VALUE));
    assertThat(events(found)).containsExactly("b", "c");
    assertThat(found.getFirst().offset()).isEqualTo(Offset.sequence(2));
    assertThat(found.getFirst().timestamp()).isPositive();
    assertThat(events(all(journal.currentEventsByPersistenceId("one", 0, 2)))).hasSize(2);
    assertThat(all(journal.currentEventsByPersistenceId("nobody", 0, 2))).isEmpty();
    assertThat(now(journal.currentLastSequenceNumberByPersistenceId("one"))).hasValue(3L);
    assertThat(now(journal.currentLastSequenceNumberByPersistenceId("nobody"))).isEmpty();
    assertThat(now(journal.timestampOf("one", 2))).isPresent();
    assertThat(now(journal.<String>loadEnvelope("one", 2)).event()).isEqualTo("b");
  }

  @Test
  void loadedEnvelopeHasTheOffsetOfTheQueryBySlices() {
    add(notes("Cart|a"), "a", "b", "c");
    var found = all(journal.currentEventsBySlices("Cart", 0, 1023, Offset.sequence(-2)));
    assertThat(found).as("after a negative offset").hasSize(3);
    assertThat(now(journal.loadEnvelope("Cart|a", 2)).offset()).isEqualTo(found.get(1).offset());
  }

  @Test
  void consumerHoldsOnlyTheDeletedEventsOfItsSlices() {
    now(journal.seen("low", 0, 511, Offset.noOffset()));
    for (String id : List.of(LOW, HIGH)) {
      var notes = notes(id);
      for (int i = 0; i < 35; i++) {
        add(notes, "apple");
      }
    }
    assertThat(all(journal.currentEventsBySlices("Cart", 0, 511, Offset.noOffset()))).hasSize(35);
    assertThat(all(journal.currentEventsBySlices("Cart", 512, 1023, Offset.noOffset())))
        .hasSizeLessThan(35);
  }

  @Test
  void nextOffsetOfAQuietGroupsConsumerPassesTheBusyGroupEvenIfItNamesNoSlices() {
    var quiet = notes(LOW);
    add(quiet, "a");
    add(notes(HIGH), "a", "b", "c", "d", "e");
    now(journal.seen("low", now(journal.loadEnvelope(LOW, 1)).offset()));
    add(quiet, "b");

    assertThat(JournalStreams.position(now(journal.loadEnvelope(LOW, 2)).offset()))
        .isGreaterThan(JournalStreams.position(now(journal.loadEnvelope(HIGH, 5)).offset()));
  }

  @Test
  void seenRejectsAnOffsetThatTheJournalHasNotIssued() {
    add(notes(HIGH), "a", "b", "c");
    assertThatThrownBy(() -> now(journal.seen("view", Offset.sequence(Long.MAX_VALUE / 2))))
        .hasRootCauseInstanceOf(IllegalArgumentException.class);
    Offset aheadOfTheOtherGroup = now(journal.loadEnvelope(HIGH, 3)).offset();
    now(journal.seen("view", aheadOfTheOtherGroup));
    assertThat(now(JournalAdmin.get(kit.system()).maintenance().consumers()))
        .containsEntry("view", aheadOfTheOtherGroup);
  }

  @Test
  void liveQueriesEmitNewEvents() {
    var ids = follow(journal.persistenceIds());
    var own = follow(journal.eventsByPersistenceId(LOW, 0, 3));
    var fruit = follow(journal.eventsByTag("fruit", Offset.noOffset()));
    var low = notes(LOW);
    add(low, "apple", "plain bread");
    assertThat(next(fruit).event()).isEqualTo("apple");
    add(notes(HIGH), "berry");
    assertThat(next(fruit).event()).isEqualTo("berry");
    add(low, "cherry");
    assertThat(next(fruit).event()).isEqualTo("cherry");
    assertThat(List.of(next(ids), next(ids))).containsExactly(LOW, HIGH);
    assertThat(List.of(next(own).event(), next(own).event(), next(own).event()))
        .containsExactly("apple", "plain bread", "cherry");
    assertThat(now(own.pull())).as("it has all that was wanted").isEmpty();
  }

  /** The idle group's counter is far behind. */
  @Test
  void laterWriteOfAnIdleGroupIsNotSkipped() {
    var high = notes(HIGH);
    for (int i = 0; i < 9; i++) {
      add(high, "apple");
    }
    var before = all(journal.currentEventsByTag("fruit", Offset.noOffset()));
    assertThat(before).hasSize(9);
    add(notes(LOW), "berry");
    var after = all(journal.currentEventsByTag("fruit", before.getLast().offset()));
    assertThat(events(after)).containsExactly("berry");
  }

  /** A reader that resumes from any offset gets each later event once, while actors write. */
  @Test
  void resumingFromAnOffsetSkipsAndRepeatsNothing() {
    var done = kit.<Done>createTestProbe();
    for (int i = 0; i < 10; i++) {
      var notes = notes("Cart|" + i * 100);
      for (int j = 0; j < 9; j++) {
        notes.tell(new Notes.Add(List.of(i + "-" + j, i + "+" + j), done.ref()));
      }
    }
    var found = new ArrayList<EventEnvelope>();
    Offset offset = Offset.noOffset();
    while (found.size() < 100) {
      found.addAll(all(journal.eventsByTag("fruit", offset).take(1 + found.size() % 7)));
      offset = found.getLast().offset();
    }
    done.receiveSeveralMessages(90, TIMEOUT);
    found.addAll(all(journal.currentEventsByTag("fruit", offset)));
    assertThat(found).doesNotHaveDuplicates();
    for (int i = 0; i < 10; i++) {
      String id = "Cart|" + i * 100;
      assertThat(found.stream().filter(it -> it.persistenceId().equals(id)))
          .extracting(EventEnvelope::sequenceNr)
          .isSorted()
          .endsWith(18L);
    }
  }

  /** The results exceed one page. */
  @Test
  void resultsOfSeveralPagesAreComplete() {
    var ids = IntStream.range(0, 150).mapToObj(i -> "Cart|" + i).toList();
    ids.forEach(id -> add(notes(id), "plain", "one of many"));
    assertThat(all(journal.currentPersistenceIds())).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(all(journal.currentEventsByTag("fruit", Offset.noOffset()))).hasSize(150);
    var slices =
        journal.sliceRanges(4).stream()
            .flatMap(
                range ->
                    all(
                        journal.<String>currentEventsBySlices(
                            "Cart", range.first(), range.second(), Offset.noOffset()))
                        .stream())
            .toList();
    assertThat(slices).hasSize(300).doesNotHaveDuplicates();
  }

  @Test
  void queryBySlicesFiltersByEntityType() {
    add(notes("Order|1"), "other");
    var live = follow(journal.<String>eventsBySlices("Cart", 0, 1023, Offset.noOffset()));
    add(notes(HIGH), "new");
    var event = next(live);
    assertThat(event.event()).isEqualTo("new");
    assertThat(event.entityType()).isEqualTo("Cart");
    assertThat(event.slice()).isEqualTo(journal.sliceForPersistenceId(HIGH));
  }

  @Test
  void queriesSkipDeletedEvents() {
    var busy = notes("busy");
    for (int i = 0; i < 60; i++) {
      add(busy, "x");
    }
    assertThat(all(journal.eventsByPersistenceId("busy", 1, 5))).isEmpty();
    assertThat(all(journal.currentEventsByPersistenceId("busy", 1, 5))).isEmpty();
    assertThat(next(follow(journal.eventsByPersistenceId("busy", 1, 99))).sequenceNr())
        .isGreaterThan(5);
    assertThat(all(journal.currentEventsByTag("fruit", Offset.noOffset()))).hasSizeLessThan(40);
  }

  @Test
  void foreignOffsetIsRejected() {
    add(notes("one"), "apple");
    var beyond = Offset.sequence(1_000_000);
    assertThatThrownBy(() -> all(journal.eventsByTag("fruit", beyond)))
        .hasStackTraceContaining("Rebuild the view from the start");
    assertThatThrownBy(() -> journal.eventsBySlices("Cart", 0, 1024, Offset.noOffset()))
        .hasMessageContaining("slice range 0 to 1024");
  }
}

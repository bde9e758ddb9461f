package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.journal.query.JournalStreams;
import dev.troupe.journal.query.Queries;
import dev.troupe.journal.query.ScalaLogReadJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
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
import org.apache.pekko.persistence.query.TimeBasedUUID;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import scala.jdk.javaapi.FutureConverters;

/** Queries both journals while actors write. */
@Timeout(120)
class QueriesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Of different groups of the cluster journal. */
  private static final String LOW = "Cart|low";

  private static final String HIGH = "Cart|high";

  private ActorTestKit kit;
  private Queries journal;
  private ConsumerOffsets consumers;

  private void start(JournalKind kind) {
    kit = ActorTestKit.create(kind.config());
    journal = PersistenceQuery.get(kit.system()).getReadJournalFor(Queries.class, kind.readJournal);
    consumers = (ConsumerOffsets) journal;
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

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void eventsOfOneIdAreReadByRange(JournalKind kind) {
    start(kind);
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

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void loadedEnvelopeHasTheOffsetOfTheQueryBySlices(JournalKind kind) {
    start(kind);
    add(notes("Cart|a"), "a", "b", "c");
    var found = all(journal.currentEventsBySlices("Cart", 0, 1023, Offset.sequence(-2)));
    assertThat(found).as("after a negative offset").hasSize(3);
    assertThat(now(journal.loadEnvelope("Cart|a", 2)).offset()).isEqualTo(found.get(1).offset());
  }

  @Tag("slow")
  @Test
  void consumerHoldsOnlyTheDeletedEventsOfItsSlices() {
    start(JournalKind.CLUSTER);
    now(consumers.seen("low", 0, 511, Offset.noOffset()));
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

  @Tag("slow")
  @Test
  void nextOffsetOfAQuietGroupsConsumerPassesTheBusyGroupEvenIfItNamesNoSlices() {
    start(JournalKind.CLUSTER);
    var quiet = notes(LOW);
    add(quiet, "a");
    add(notes(HIGH), "a", "b", "c", "d", "e");
    now(consumers.seen("low", now(journal.loadEnvelope(LOW, 1)).offset()));
    add(quiet, "b");

    assertThat(JournalStreams.position(now(journal.loadEnvelope(LOW, 2)).offset()))
        .isGreaterThan(JournalStreams.position(now(journal.loadEnvelope(HIGH, 5)).offset()));
  }

  @Tag("slow")
  @Test
  void seenRejectsAnOffsetThatTheJournalHasNotIssued() {
    start(JournalKind.CLUSTER);
    add(notes(HIGH), "a", "b", "c");
    assertThatThrownBy(() -> now(consumers.seen("view", Offset.sequence(Long.MAX_VALUE / 2))))
        .hasRootCauseInstanceOf(IllegalArgumentException.class);
    Offset aheadOfTheOtherGroup = now(journal.loadEnvelope(HIGH, 3)).offset();
    now(consumers.seen("view", aheadOfTheOtherGroup));
    assertThat(now(JournalAdmin.get(kit.system()).maintenance().consumers()))
        .containsEntry("view", aheadOfTheOtherGroup);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void liveQueriesEmitNewEvents(JournalKind kind) {
    start(kind);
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
  @Tag("slow")
  @Test
  void laterWriteOfAnIdleGroupIsNotSkipped() {
    start(JournalKind.CLUSTER);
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
  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void resumingFromAnOffsetSkipsAndRepeatsNothing(JournalKind kind) {
    start(kind);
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
  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void resultsOfSeveralPagesAreComplete(JournalKind kind) {
    start(kind);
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

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void queriesSkipDeletedEvents(JournalKind kind) {
    start(kind);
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

  @Tag("slow")
  @Test
  void foreignOffsetIsRejected() {
    start(JournalKind.CLUSTER);
    add(notes("one"), "apple");
    var beyond = Offset.sequence(1_000_000);
    assertThatThrownBy(() -> all(journal.eventsByTag("fruit", beyond)))
        .hasStackTraceContaining("Rebuild the view from the start");
    assertThatThrownBy(() -> journal.eventsBySlices("Cart", 0, 1024, Offset.noOffset()))
        .hasMessageContaining("slice range 0 to 1024");
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void scalaFutureFailsWithTheDocumentedException(JournalKind kind) {
    start(kind);
    ScalaLogReadJournal forScala =
        PersistenceQuery.get(kit.system()).readJournalFor(kind.readJournal);
    assertThat(now(FutureConverters.asJava(forScala.loadEnvelope("nobody", 1).failed())))
        .isInstanceOf(NoSuchElementException.class);
  }

  /** Pekko would parse this id as a replicated entity's, and fail to find its replica. */
  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void queryBySliceToleratesAnyPersistenceId(JournalKind kind) {
    start(kind);
    var live = follow(journal.<String>eventsBySlices("order", 0, 1023, Offset.noOffset()));
    add(notes("order|42|"), "odd");
    assertThat(next(live).event()).isEqualTo("odd");
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void slicesPartitionTheEventsOfAnEntityType(JournalKind kind) {
    start(kind);
    IntStream.range(0, 20).forEach(i -> add(notes("Cart|" + i), "a" + i, "b" + i));
    add(notes("Order|1"), "other");
    var ranges = journal.sliceRanges(4);
    var found =
        ranges.stream()
            .flatMap(
                range ->
                    all(
                        journal.<String>currentEventsBySlices(
                            "Cart", range.first(), range.second(), Offset.noOffset()))
                        .stream())
            .map(envelope -> envelope.event())
            .toList();
    assertThat(found).hasSize(40).doesNotHaveDuplicates().doesNotContain("other");
    var live = follow(journal.<String>eventsBySlices("Cart", 0, 1023, Offset.noOffset()));
    for (int i = 0; i < 40; i++) {
      next(live);
    }
    add(notes("Cart|new"), "new");
    var last = next(live);
    assertThat(last.event()).isEqualTo("new");
    assertThat(last.entityType()).isEqualTo("Cart");
    assertThat(last.slice()).isEqualTo(journal.sliceForPersistenceId("Cart|new"));
  }

  @ParameterizedTest
  @EnumSource
  void anOffsetOfAnotherJournalIsRefused(JournalKind kind) {
    start(kind);
    var other =
        new TimeBasedUUID(java.util.UUID.fromString("49225740-2019-11ea-a752-ffae2393b6e4"));
    assertThatThrownBy(() -> journal.eventsByTag("fruit", other))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("is not an offset of this journal");
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void eachEventOfAWriteHasItsOwnTags(JournalKind kind) {
    start(kind);
    add(notes("one"), "apple", "plain bread", "berry");
    var found = all(journal.currentEventsByTag("fruit", Offset.noOffset()));
    assertThat(events(found)).containsExactly("apple", "berry");
    assertThat(events(all(journal.currentEventsByTag("fruit", found.getFirst().offset()))))
        .containsExactly("berry");
  }
}

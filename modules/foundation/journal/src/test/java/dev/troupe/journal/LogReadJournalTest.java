package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.example.NewOrders;
import dev.troupe.journal.query.LogReadJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What only the embedded journal guarantees. The cluster journal's suite tests both journals. */
@Timeout(120)
@Tag("slow")
class LogReadJournalTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Its events have the tag {@code fruit}, unless they specify otherwise. */
  private static final class Tagging extends Recorder {
    Tagging(String id) {
      super(id);
    }

    @Override
    public Set<String> tagsFor(String event) {
      return event.startsWith("plain")
          ? Set.of()
          : Set.of(event.startsWith("order") ? "order" : "fruit");
    }
  }

  @TempDir Path folder;
  private ActorTestKit kit;
  private LogReadJournal journal;

  @BeforeEach
  void start() {
    kit =
        ActorTestKit.create(
            ConfigFactory.load(
                ConfigFactory.parseString(
                    """
                    pekko.persistence.journal.plugin = "troupe.journal"
                    pekko.persistence.snapshot-store.plugin = "troupe.snapshot-store"
                    pekko.loglevel = WARNING
                    troupe.journal { folder = "%1$s/journal", segment-size = 4KiB, checkpoint-interval = 2KiB }
                    troupe.journal.cleaner-threshold = 0.9
                    troupe.snapshot-store.folder = "%1$s/snapshots"
                    audit-journal { class = "dev.troupe.journal.LogJournal", folder = "%1$s/audit" }
                    audit-read-journal {
                      class = "dev.troupe.journal.query.LogReadJournalProvider"
                      write-plugin = "audit-journal"
                    }
                    """
                        .formatted(folder))));
    journal =
        PersistenceQuery.get(kit.system())
            .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER);
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** Only the log remains, and its first segments are deleted. */
  private void restartWithoutIndex() throws IOException {
    stop();
    try (var files = Files.list(folder.resolve("journal"))) {
      for (Path file : files.toList()) {
        assertThat(file.getFileName()).isNotEqualTo(Path.of("00000000000000000000.log"));
        if (file.toString().endsWith(".checkpoint")) {
          Files.delete(file);
        }
      }
    }
    start();
  }

  private ActorRef<Recorder.Command> recorder(String id) {
    return kit.spawn(new Tagging(id));
  }

  private void add(ActorRef<Recorder.Command> recorder, String... texts) {
    TestProbe<Done> done = kit.createTestProbe();
    recorder.tell(new Recorder.Add(List.of(texts), done.ref()));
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
  void currentQueryCompletesWithoutFurtherDemand() {
    add(recorder("one"), "a");
    var running =
        journal
            .currentEventsByPersistenceId("one", 1, 9)
            .watchTermination(Keep.right())
            .toMat(
                Sink.<EventEnvelope>queue().withAttributes(Attributes.inputBuffer(1, 1)),
                Keep.left());
    assertThat(now(running.run(kit.system()))).isEqualTo(Done.getInstance());
  }

  @Test
  void liveQueriesEmitTheEventsOfAllIdsInWriteOrder() {
    var ids = follow(journal.persistenceIds());
    var own = follow(journal.eventsByPersistenceId("one", 0, 3));
    var fruit = follow(journal.eventsByTag("fruit", Offset.noOffset()));
    var one = recorder("one");
    add(one, "apple", "plain bread");
    add(recorder("two"), "berry");
    add(one, "cherry");
    assertThat(List.of(next(ids), next(ids))).containsExactly("one", "two");
    assertThat(List.of(next(own).event(), next(own).event(), next(own).event()))
        .containsExactly("apple", "plain bread", "cherry");
    assertThat(now(own.pull())).as("it has all that was wanted").isEmpty();
    assertThat(List.of(next(fruit).event(), next(fruit).event(), next(fruit).event()))
        .containsExactly("apple", "berry", "cherry");
    var silence = fruit.pull().toCompletableFuture();
    add(one, "plain cheese");
    assertThatThrownBy(() -> silence.get(200, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    add(one, "damson");
    assertThat(now(silence).orElseThrow().event()).isEqualTo("damson");
  }

  /** More events than one page holds. */
  @Test
  void resultOfSeveralPagesIsComplete() {
    var ids = IntStream.range(0, 250).mapToObj(i -> "id-" + i).toList();
    ids.forEach(id -> add(recorder(id), "one of many"));
    assertThat(all(journal.currentPersistenceIds())).isEqualTo(ids);
    var many = recorder("many");
    for (int i = 0; i < 30; i++) {
      add(many, ids.subList(0, 9).toArray(String[]::new));
    }
    assertThat(all(journal.currentEventsByPersistenceId("many", 0, Long.MAX_VALUE)))
        .extracting(EventEnvelope::sequenceNr)
        .endsWith(268L, 269L, 270L);
    assertThat(all(journal.currentEventsByTag("fruit", Offset.noOffset()))).hasSizeGreaterThan(250);
  }

  @Test
  void offsetStaysValidAfterCleaningAndRestart() throws IOException {
    var kept = recorder("kept");
    add(kept, "first");
    var busy = recorder("busy");
    for (int i = 0; i < 300; i++) { // snapshots let most of these go
      add(busy, "plain " + "x".repeat(100));
      if (i % 50 == 0) {
        add(kept, "kept " + i);
      }
    }
    var before = all(journal.currentEventsByTag("fruit", Offset.noOffset()));
    assertThat(events(before))
        .containsExactly(
            "first", "kept 0", "kept 50", "kept 100", "kept 150", "kept 200", "kept 250");
    restartWithoutIndex();
    assertThat(all(journal.currentEventsByTag("fruit", Offset.noOffset()))).isEqualTo(before);
    assertThat(all(journal.currentEventsByTag("fruit", before.get(4).offset())))
        .isEqualTo(before.subList(5, 7));
  }

  /** Retention deletes most events, but they are kept for a consumer that has not seen them. */
  @Test
  void registeredConsumerMissesNoDeletedEvent() {
    now(journal.seen("view", Offset.noOffset()));
    var busy = recorder("busy");
    for (int i = 0; i < 100; i++) {
      add(busy, "fruit " + i);
    }
    var found = all(journal.currentEventsByTag("fruit", Offset.noOffset()));
    assertThat(found).hasSize(100);
    now(journal.seen("view", found.getLast().offset()));
    for (int i = 0; i < 100; i++) {
      add(busy, "plain " + "x".repeat(100));
    }
    assertThat(all(journal.currentEventsByTag("fruit", Offset.noOffset()))).hasSizeLessThan(50);
    now(journal.forget("view"));
  }

  @Test
  void unknownOffsetFailsTheQuery() {
    add(recorder("one"), "apple");
    var beyond = Offset.sequence(1_000_000);
    assertThatThrownBy(() -> all(journal.eventsByTag("fruit", beyond)))
        .hasStackTraceContaining("offset 1000000 is unknown to this journal");
    assertThatThrownBy(() -> all(journal.currentEventsByTag("fruit", beyond)))
        .hasStackTraceContaining("offset 1000000 is unknown to this journal");
    assertThat(all(journal.currentEventsByTag("fruit", now(journal.newest())))).isEmpty();
  }

  @Test
  void anotherJournalHasQueriesOfItsOwn() {
    add(recorder("one"), "order 1");
    TestProbe<EventEnvelope> told = kit.createTestProbe();
    NewOrders.follow(kit.system(), told.ref()::tell);
    kit.spawn(
            new Recorder("audited") {
              @Override
              public String journalPluginId() {
                return "audit-journal";
              }
            })
        .tell(new Recorder.Add(List.of("opened"), kit.<Done>createTestProbe().ref()));
    var audit =
        PersistenceQuery.get(kit.system())
            .getReadJournalFor(LogReadJournal.class, "audit-read-journal");
    assertThat(next(follow(audit.eventsByPersistenceId("audited", 0, 9))).event())
        .isEqualTo("opened");
    assertThat(all(journal.currentPersistenceIds())).containsExactly("one");
    add(recorder("two"), "order 2");
    assertThat(told.receiveMessage(TIMEOUT).event()).isEqualTo("order 1");
    assertThat(told.receiveMessage(TIMEOUT).event()).isEqualTo("order 2");
  }
}

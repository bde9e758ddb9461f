package dev.troupe.journal.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.example.CopiedJournal;
import dev.troupe.journal.example.ErasedCustomer;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.journal.state.LogDurableStateStore;
import dev.troupe.journal.tools.JournalMigration.Plugins;
import dev.troupe.journal.tools.JournalMigration.Result;
import dev.troupe.pekko.PluginClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Migrates and erases actors that take snapshots and delete their events. */
@Timeout(120)
class JournalMigrationTest {

  private static final Plugins FIRST = new Plugins("troupe.journal", "troupe.snapshot-store");
  private static final Plugins SECOND = new Plugins("second.journal", "second.snapshots");
  private static final Plugins FOREIGN =
      new Plugins("pekko.persistence.journal.inmem", "pekko.persistence.snapshot-store.local");

  private record Add(List<String> letters, ActorRef<String> replyTo) {}

  /** Appends letters to a word. Takes a snapshot after each "!". */
  private static final class Word extends EventSourcedBehavior<Add, String, String> {
    private final Plugins plugins;

    Word(String id, Plugins plugins) {
      super(PersistenceId.ofUniqueId(id));
      this.plugins = plugins;
    }

    @Override
    public String journalPluginId() {
      return plugins.journal();
    }

    @Override
    public String snapshotPluginId() {
      return plugins.snapshotStore();
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Add, String, String> commandHandler() {
      return (word, add) -> Effect().persist(add.letters()).thenReply(add.replyTo(), now -> now);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }

    @Override
    public boolean shouldSnapshot(String word, String letter, long sequenceNr) {
      return letter.equals("!");
    }
  }

  @TempDir Path folder;
  private ActorTestKit kit;

  @BeforeEach
  void start() {
    String config =
        """
        pekko.loglevel = WARNING
        pekko.persistence {
          journal.plugin = troupe.journal
          snapshot-store.plugin = troupe.snapshot-store
          state.plugin = troupe.durable-state-store
          snapshot-store.local.dir = "DIR/foreign"
        }
        troupe.journal.folder = "DIR/journal"
        troupe.snapshot-store.folder = "DIR/snapshots"
        troupe.durable-state-store.folder = "DIR/states"
        second {
          journal { class = dev.troupe.journal.LogJournal, folder = "DIR/journal-2" }
          snapshots { class = dev.troupe.journal.snapshot.FileSnapshotStore, folder = "DIR/snapshots-2" }
          states { class = dev.troupe.journal.state.LogDurableStateStoreProvider, folder = "DIR/states-2" }
          queries { class = dev.troupe.journal.query.LogReadJournalProvider, write-plugin = second.journal }
        }
        """;
    kit =
        ActorTestKit.create(
            ConfigFactory.load(
                ConfigFactory.parseString(config.replace("DIR", folder.toString()))));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private <T> List<T> all(Source<T, ?> source) {
    return await(source.runWith(Sink.seq(), kit.system()));
  }

  /** Starts the actor, adds the letters, waits for any snapshot, and returns the word. */
  private String add(Plugins plugins, String id, String letters) {
    var replies = kit.<String>createTestProbe();
    var word = kit.spawn(new Word(id, plugins));
    word.tell(new Add(letters.chars().mapToObj(Character::toString).toList(), replies.ref()));
    word.tell(new Add(List.of(), replies.ref()));
    String result = replies.receiveSeveralMessages(2, Duration.ofSeconds(30)).getLast();
    kit.stop(word);
    return result;
  }

  private void deleteEvents(String id, long to) {
    var system = (ExtendedActorSystem) kit.system().classicSystem();
    var client = new PluginClient(system);
    var journal = Persistence.get(system).journalFor(FIRST.journal(), ConfigFactory.empty());
    await(client.stopAfter(client.deleteEvents(journal, id, to)));
  }

  private LogReadJournal queries(String plugin) {
    return PersistenceQuery.get(kit.system()).getReadJournalFor(LogReadJournal.class, plugin);
  }

  @SuppressWarnings("unchecked") // all states of this test are strings
  private LogDurableStateStore<String> states(String plugin) {
    return DurableStateStoreRegistry.get(kit.system())
        .getDurableStateStoreFor(LogDurableStateStore.class, plugin);
  }

  private Result migrate(Plugins from, Plugins to, String... ids) {
    return await(
        JournalMigration.copyEvents(
            Source.from(List.of(ids)), from, to, (id, event) -> Set.of("letter"), kit.system()));
  }

  @Test
  void actorsThatDeletedEventsKeepTheirStateThroughAnotherPlugin() {
    add(FIRST, "some", "ab!");
    add(FIRST, "some", "cd");
    deleteEvents("some", 3);
    add(FIRST, "all", "xy!");
    deleteEvents("all", 3);
    add(FIRST, "none", "z".repeat(250));

    var ids = queries(LogReadJournal.IDENTIFIER);
    assertThat(await(CopiedJournal.copy(ids, FOREIGN, kit.system())))
        .isEqualTo(new Result(3, 252, 2));
    assertThat(migrate(FOREIGN, SECOND, "some", "all", "none")).isEqualTo(new Result(3, 252, 2));
    assertThat(migrate(FOREIGN, SECOND, "some", "all", "none"))
        .as("run again")
        .isEqualTo(new Result(3, 252, 2));

    var second = queries("second.queries");
    assertThat(all(second.currentEventsByTag("letter", Offset.noOffset()))).hasSize(252);
    assertThat(await(second.currentLastSequenceNumberByPersistenceId("all"))).hasValue(3L);
    assertThat(add(SECOND, "some", "e")).isEqualTo("ab!cde");
    assertThat(add(SECOND, "all", "z")).isEqualTo("xy!z");
    assertThat(add(SECOND, "none", "")).hasSize(250);
  }

  private Result sync(Runnable duringCopy) {
    return await(
        JournalMigration.syncEvents(
            Source.single("a"),
            FIRST,
            SECOND,
            (id, event) -> {
              duringCopy.run();
              return Set.of();
            },
            kit.system()));
  }

  @Test
  void syncCopiesOnlyNewEventsDeletionsAndSnapshots() {
    add(FIRST, "a", "ab!");
    assertThat(sync(() -> {})).isEqualTo(new Result(1, 3, 1));
    assertThat(sync(() -> {})).isEqualTo(new Result(1, 0, 0));
    add(FIRST, "a", "c!");
    add(FIRST, "a", "d");
    deleteEvents("a", 5);
    assertThat(sync(() -> {})).isEqualTo(new Result(1, 1, 1));
    assertThat(all(queries("second.queries").currentEventsByPersistenceId("a", 1, 9))).hasSize(1);
    add(FIRST, "a", "!");
    deleteEvents("a", 7);
    assertThat(sync(() -> {})).isEqualTo(new Result(1, 0, 1));
    assertThat(sync(() -> {})).isEqualTo(new Result(1, 0, 0));

    assertThat(add(SECOND, "a", "e")).isEqualTo("ab!c!d!e");
    assertThatThrownBy(() -> sync(() -> {})).hasMessageContaining("the target has more events");
    add(FIRST, "a", "fg");
    assertThatThrownBy(() -> sync(() -> {})).hasMessageContaining("the target has other events");
  }

  @Test
  void syncSurvivesTheDeletionOfEventsThatItHasYetToRead() {
    add(FIRST, "a", "z".repeat(250));
    var isFirst = new AtomicBoolean(true);
    sync(
        () -> {
          if (isFirst.getAndSet(false)) {
            add(FIRST, "a", "!");
            add(FIRST, "a", "y");
            deleteEvents("a", 251);
          }
        });
    assertThat(add(SECOND, "a", "")).isEqualTo("z".repeat(250) + "!y");
  }

  @Test
  void pagingContinuesAfterAnErasedId() {
    var states = states(LogDurableStateStore.IDENTIFIER);
    for (String id : List.of("d", "a", "c", "b")) {
      add(FIRST, id, "x");
      await(states.upsertObject(id, 1, "x", ""));
    }
    await(JournalMaintenance.of(kit.system()).erase("a"));
    assertThat(all(states.currentPersistenceIds(Optional.of("a"), 2))).containsExactly("b", "c");
    assertThat(all(queries(LogReadJournal.IDENTIFIER).currentPersistenceIds(Optional.of("a"), 2)))
        .containsExactly("b", "c");
  }

  @Test
  void timestampsAreKept() {
    String line =
        "{\"persistenceId\":\"a\",\"sequenceNr\":1,\"timestamp\":42,\"serializerId\":20,\"payload\":\"x\"}";
    await(
        Source.single(line).runWith(EventLines.into(FIRST.journal(), kit.system()), kit.system()));
    migrate(FIRST, SECOND, "a");
    assertThat(all(queries("second.queries").currentEventsByPersistenceId("a", 1, 9)))
        .extracting(EventEnvelope::timestamp)
        .containsExactly(42L);
  }

  @Test
  void targetWithOtherEventsFailsTheMigrationAndIsNotChanged() {
    add(FIRST, "live", "abc");
    add(FIRST, "deleted", "abc");
    deleteEvents("deleted", 3);
    for (String id : List.of("live", "deleted")) {
      add(SECOND, id, "x");
      assertThatThrownBy(() -> migrate(FIRST, SECOND, id))
          .hasMessageContaining("cannot migrate " + id + ": the target has other events");
      assertThat(add(SECOND, id, "")).isEqualTo("x");
    }
  }

  @Test
  void copyOfEventsAloneFailsIfSomeOrAllAreDeleted() {
    add(FIRST, "a", "ab!c");
    for (int to = 3; to <= 4; to++) {
      deleteEvents("a", to);
      var lines = EventLines.from(queries(LogReadJournal.IDENTIFIER), kit.system());
      assertThatThrownBy(
              () ->
                  await(
                      lines.runWith(EventLines.into(SECOND.journal(), kit.system()), kit.system())))
          .hasMessageContaining("the first events of a are deleted");
    }
  }

  @Test
  void durableStatesAreCopiedAndVerified() {
    var first = states(LogDurableStateStore.IDENTIFIER);
    await(first.upsertObject("a", 1, "old", ""));
    await(first.upsertObject("a", 2, "new", ""));
    await(first.upsertObject("deleted", 1, "old", ""));
    await(first.deleteObject("deleted", 2));
    assertThat(copyStates()).isEqualTo(1);
    assertThat(await(states("second.states").getObject("a")).value()).hasValue("new");
    assertThat(all(states("second.states").currentChanges("tag", Offset.noOffset()))).hasSize(1);

    await(first.upsertObject("a", 3, "newer", ""));
    assertThatThrownBy(this::copyStates).hasMessageContaining("cannot migrate a");
  }

  @Test
  void syncKeepsStatesThatWereChangedOrDeletedInTheTarget() {
    var first = states(LogDurableStateStore.IDENTIFIER);
    var second = states("second.states");
    String id = "cart|a =b";
    Runnable sync =
        () ->
            await(
                JournalMigration.syncStates(
                    Source.single(id),
                    LogDurableStateStore.IDENTIFIER,
                    "second.states",
                    (any, state) -> "",
                    folder.resolve("progress"),
                    kit.system()));
    for (int revision = 1; revision <= 2; revision++) {
      await(first.upsertObject(id, revision, "old-" + revision, ""));
      sync.run();
    }
    await(second.upsertObject(id, 3, "new", ""));
    assertThatThrownBy(sync::run).hasMessageContaining("may be newer");
    assertThat(await(second.getObject(id)).value()).hasValue("new");
    await(second.deleteObject(id, 4));
    assertThatThrownBy(sync::run).hasMessageContaining("may be newer");
  }

  private long copyStates() {
    return await(
        JournalMigration.copyStates(
            Source.from(List.of("a", "deleted")),
            LogDurableStateStore.IDENTIFIER,
            "second.states",
            (id, state) -> "tag",
            kit.system()));
  }

  @Test
  void erasedEntityIsInNoFileAfterCompaction() throws Exception {
    add(FIRST, "customer-7", "secret!");
    add(FIRST, "other", "kept!");
    await(states(LogDurableStateStore.IDENTIFIER).upsertObject("customer-7", 1, "secret", ""));

    await(ErasedCustomer.erase("customer-7", kit.system()));

    try (var files = Files.walk(folder)) {
      // Opening a lock file would release this process's lock.
      for (Path file :
          files.filter(it -> Files.isRegularFile(it) && !it.endsWith(".lock")).toList()) {
        assertThat(file + Files.readString(file, StandardCharsets.ISO_8859_1))
            .doesNotContain("customer-7", "secret");
      }
    }
    assertThat(all(queries(LogReadJournal.IDENTIFIER).currentPersistenceIds()))
        .containsExactly("other");
    assertThat(await(states(LogDurableStateStore.IDENTIFIER).getObject("customer-7")).revision())
        .isZero();
    assertThat(add(FIRST, "customer-7", "new")).isEqualTo("new");
    assertThat(add(FIRST, "other", "")).isEqualTo("kept!");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JournalMaintenance.of(kit.system(), List.of(FOREIGN.journal())))
        .withMessageContaining("is not an embedded");
  }
}

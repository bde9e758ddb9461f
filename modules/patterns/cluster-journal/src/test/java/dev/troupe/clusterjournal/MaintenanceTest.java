package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.backup.BackupFile;
import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.journal.store.ConsumerCutOffException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Erasure, compaction, consumers and offsets across a restore, on real files. */
@Timeout(120)
@SuppressWarnings("deprecation") // the released entry points must keep working
class MaintenanceTest {

  private final List<ActorTestKit> kits = new ArrayList<>();

  @TempDir private Path folder;

  private final class Node {
    private final ActorTestKit kit;
    private final ClusterReadJournal queries;
    private final ClusterJournalMaintenance maintenance;

    Node(Config config) {
      kit = ActorTestKit.create(config);
      kits.add(kit);
      queries =
          PersistenceQuery.get(kit.system())
              .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER);
      maintenance = JournalAdmin.get(kit.system()).maintenance();
    }

    /** The actor deletes all but its last ten to twenty events. */
    void add(String id, String text, int events) {
      var done = kit.<Done>createTestProbe();
      var notes = kit.spawn(new Notes(id));
      for (int i = 0; i < events; i++) {
        notes.tell(new Notes.Add(List.of(text), done.ref()));
        done.receiveMessage(Duration.ofSeconds(30));
      }
      kit.stop(notes);
    }

    <T> List<T> all(Source<T, NotUsed> query) {
      return now(query.runWith(Sink.seq(), kit.system()));
    }

    List<EventEnvelope> after(Offset offset) {
      return all(queries.currentEventsByTag("fruit", offset));
    }
  }

  @AfterEach
  void stop() {
    kits.forEach(ActorTestKit::shutdownTestKit);
  }

  private static <T> T now(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static List<Path> filesContaining(Config config, String text) throws IOException {
    var found = new ArrayList<Path>();
    try (var files = Files.walk(Path.of(config.getString("troupe.journal.folder")).getParent())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  @Test
  @Tag("slow")
  void erasedEntitiesAreInNoFileAfterACompactionWhicheverLevelWroteThem() throws IOException {
    Config config = TckConfig.in("erasure");
    var older = ConfigFactory.parseString("troupe.replicated-log.max-feature-level = 1");
    var node = new Node(older.withFallback(config));
    node.add("secret-old", "secret", 25);
    now(SwarmStates.store(node.kit.system()).upsertObject("secret-old", 1, "secret", "tag"));
    var before = node.maintenance;
    assertThatThrownBy(() -> now(before.compact())).hasMessageContaining(Journal.NEEDS_UPGRADE);
    Offset offset = node.after(Offset.noOffset()).getLast().offset();
    kits.removeLast().shutdownTestKit();

    node = new Node(config);
    now(node.queries.seen("slow", Offset.noOffset()));
    node.add("secret-new", "secret", 25);
    node.add("other", "public", 1);
    var states = SwarmStates.store(node.kit.system());
    now(states.upsertObject("secret-new", 1, "secret", "tag"));
    assertThat(node.after(offset)).as("after an offset of level 1").hasSize(26);

    now(node.maintenance.erase("secret-old"));
    now(node.maintenance.erase("secret-new"));
    now(node.maintenance.erase("secret-that-never-existed"));
    assertThat(node.all(node.queries.currentPersistenceIds())).containsExactly("other");
    assertThat(node.all(states.currentPersistenceIds(Optional.empty(), 9))).isEmpty();
    assertThat(node.all(states.currentChanges("tag", Offset.noOffset()))).isEmpty();
    now(node.maintenance.compact());
    kits.removeLast().shutdownTestKit();
    assertThat(filesContaining(config, "secret")).isEmpty();
    assertThat(filesContaining(config, "public")).isNotEmpty();

    node = new Node(config);
    node.add("secret-new", "again", 1);
    assertThat(node.after(Offset.noOffset()))
        .extracting(it -> it.event() + "-" + it.sequenceNr())
        .containsExactlyInAnyOrder("public-1", "again-1");
  }

  @Test
  @Tag("slow")
  void restoreKeepsConsumersAndTheirOffsetsAndRejectsOtherOffsets() {
    var old = new Node(TckConfig.in("old"));
    now(old.queries.seen("view", Offset.noOffset()));
    old.add("a", "before", 35);
    Offset seen = old.after(Offset.noOffset()).get(2).offset();
    now(old.queries.seen("view", seen));
    now(JournalBackup.write(old.kit.system(), folder.resolve("backup"), progress -> {}));
    old.add("a", "lost", 1);
    Offset ahead = old.after(seen).getLast().offset();

    var restored = new Node(TckConfig.in("restored"));
    assertThatThrownBy(() -> restored.after(seen)).hasMessageContaining("Rebuild the view");
    now(JournalBackup.restore(restored.kit.system(), folder.resolve("backup"), progress -> {}));
    restored.add("a", "after", 3);
    assertThat(restored.after(seen)).hasSize(32 + 3);
    assertThatThrownBy(() -> restored.after(ahead)).hasMessageContaining("unknown to this journal");

    assertThat(now(restored.maintenance.consumers())).containsOnly(Map.entry("view", seen));
    now(restored.maintenance.evict("view"));
    assertThat(now(restored.maintenance.consumers())).isEmpty();
    assertThat(restored.after(seen)).hasSizeLessThan(32);
    assertThatThrownBy(() -> now(restored.queries.seen("view", seen)))
        .hasCauseInstanceOf(ConsumerCutOffException.class);
    now(restored.queries.forget("view"));
    now(restored.queries.seen("view", seen));
  }

  @Test
  @Tag("slow")
  void restoreIntoFewerGroupsKeepsTheSlicesOfAConsumer() {
    var old =
        new Node(
            ConfigFactory.parseString("troupe.cluster-journal.groups = 4")
                .withFallback(TckConfig.in("four")));
    now(old.queries.seen("view", 0, 511, Offset.noOffset()));
    old.add("a", "low", 35);
    now(JournalBackup.write(old.kit.system(), folder.resolve("backup"), progress -> {}));

    var restored =
        new Node(
            ConfigFactory.parseString("troupe.cluster-journal.groups = 1")
                .withFallback(TckConfig.in("one")));
    now(JournalBackup.restore(restored.kit.system(), folder.resolve("backup"), progress -> {}));
    restored.add(Character.toString(1000), "high", 35);
    now(restored.maintenance.compact());
    assertThat(restored.after(Offset.noOffset()))
        .hasSizeLessThan(70)
        .filteredOn(it -> it.persistenceId().equals("a"))
        .hasSize(35);
  }

  /**
   * Such an entity has lost its first events, and a backup of format version 4 lacks the snapshot
   * that covers them.
   */
  @Test
  @Tag("slow")
  void restoreLeavesOutAnEntityThatWasErasedBeforeItsSnapshotWasCopied() {
    var old = new Node(TckConfig.in("old"));
    var found = new Journal.Found(new Journal.Snapshot(20, 1), 1);
    var records =
        Source.<Object>from(
            List.of(
                new Journal.BackupBegun(1),
                Admin.Catalog.NONE,
                new Journal.Entity("erased", 20, 20, List.of(), Optional.empty(), found),
                new Journal.Entity("kept", 20, 20, List.of(), Optional.empty(), found),
                new Journal.SavePart(
                    "kept", Journal.NO_WRITER, found.snapshot(), 0, 1, new byte[1]),
                new Journal.BackupEnded(1023)));
    now(new BackupFile(folder.resolve("backup"), old.kit.system()).write(records, 0));

    var restored = new Node(TckConfig.in("restored"));
    now(JournalBackup.restore(restored.kit.system(), folder.resolve("backup"), progress -> {}));

    assertThat(restored.all(restored.queries.currentPersistenceIds())).containsExactly("kept");
  }
}

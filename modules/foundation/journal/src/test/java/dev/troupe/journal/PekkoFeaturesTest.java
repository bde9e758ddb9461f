package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.segment.LogReader;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.WriteEventAdapter;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tags, event adapters and per-actor plugin settings work with this journal. */
@Timeout(120)
@Tag("slow")
class PekkoFeaturesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path folder;

  /** Persists each list as one write, and returns what the actor recovers in a new system. */
  @SafeVarargs
  private List<String> recovered(
      String settings, Supplier<Recorder> recorder, List<String>... writes) {
    inSystem(
        settings,
        kit -> {
          ActorRef<Recorder.Command> actor = kit.spawn(recorder.get());
          TestProbe<Done> done = kit.createTestProbe();
          for (List<String> texts : writes) {
            actor.tell(new Recorder.Add(texts, done.ref()));
            done.receiveMessage(TIMEOUT);
          }
        });
    List<String> texts = new ArrayList<>();
    inSystem(
        settings,
        kit -> {
          TestProbe<List<String>> all = kit.createTestProbe();
          kit.<Recorder.Command>spawn(recorder.get()).tell(new Recorder.Get(all.ref()));
          texts.addAll(all.receiveMessage(TIMEOUT));
        });
    return texts;
  }

  private interface InSystem {
    void run(ActorTestKit kit);
  }

  private void inSystem(String settings, InSystem body) {
    Config own =
        ConfigFactory.parseString(
            """
            pekko.persistence.journal.plugin = "troupe.journal"
            pekko.persistence.snapshot-store.plugin = "troupe.snapshot-store"
            pekko.loglevel = WARNING
            troupe.journal.folder = "%1$s/journal"
            troupe.snapshot-store.folder = "%1$s/snapshots"
            """
                .formatted(folder));
    ActorTestKit kit =
        ActorTestKit.create(
            ConfigFactory.load(ConfigFactory.parseString(settings).withFallback(own)));
    try {
      body.run(kit);
    } finally {
      kit.shutdownTestKit();
    }
  }

  /** The tags of each event on disk. */
  private List<List<String>> tags(String journal, String id) throws IOException {
    List<List<String>> tags = new ArrayList<>();
    try (JournalStore store =
            JournalStore.open(
                FileStorage.open(folder.resolve(journal)),
                StoreSettings.defaults(),
                () -> 0,
                poisoned -> {},
                warning -> {});
        LogReader reader = store.newReader()) {
      for (long address : store.addresses(id, 1, Long.MAX_VALUE, 100)) {
        var write = (JournalRecord.Write) JournalRecord.decode(reader.read(address));
        for (byte[] event : write.events()) {
          tags.add(EventCodec.tags(id, write.first(), event));
        }
      }
    }
    return tags;
  }

  @Test
  void taggedEventsAreKeptWithTheirTagsAndReplayedWithout() throws IOException {
    Supplier<Recorder> recorder =
        () ->
            new Recorder("one") {
              @Override
              public Set<String> tagsFor(String event) {
                return event.startsWith("plain") ? Set.of() : Set.of("fruit", event);
              }
            };
    assertThat(recovered("", recorder, List.of("apple", "plain"), List.of("berry")))
        .containsExactly("apple", "plain", "berry");
    assertThat(tags("journal", "one"))
        .containsExactly(List.of("apple", "fruit"), List.of(), List.of("berry", "fruit"));
  }

  /** Stores a string of digits as a tagged number. */
  public static final class ToNumber implements WriteEventAdapter {
    @Override
    public String manifest(Object event) {
      return "number";
    }

    @Override
    public Object toJournal(Object event) {
      return new Tagged(Long.valueOf((String) event), Set.of("counted"));
    }
  }

  /** Reads a number as two strings. */
  public static final class FromNumber implements ReadEventAdapter {
    @Override
    public org.apache.pekko.persistence.journal.EventSeq fromJournal(
        Object event, String manifest) {
      return org.apache.pekko.persistence.journal.EventSeq.create(manifest, event.toString());
    }
  }

  @Test
  void adaptersOfTheConfigurationWriteAndReadEvents() throws IOException {
    String adapters =
        """
        troupe.journal {
          event-adapters { to = "%s", from = "%s" }
          event-adapter-bindings { "java.lang.String" = to, "java.lang.Long" = [from] }
        }
        """
            .formatted(ToNumber.class.getName(), FromNumber.class.getName());
    assertThat(recovered(adapters, () -> new Recorder("one"), List.of("7", "8")))
        .containsExactly("number", "7", "number", "8");
    assertThat(tags("journal", "one")).containsExactly(List.of("counted"), List.of("counted"));
  }

  /** Schema evolution: an old event, recognised by its manifest, becomes two events. */
  private static final class Versions extends EventAdapter<String, Long> {
    @Override
    public Long toJournal(String event) {
      return Long.valueOf(event);
    }

    @Override
    public String manifest(String event) {
      return event.length() > 1 ? "long" : "short";
    }

    @Override
    public EventSeq<String> fromJournal(Long event, String manifest) {
      return manifest.equals("short")
          ? EventSeq.single("short " + event)
          : EventSeq.create(List.of(manifest, event.toString()));
    }
  }

  @Test
  void anAdapterOfTheBehaviourGetsItsManifestsBackAlsoWithTags() throws IOException {
    Supplier<Recorder> recorder =
        () ->
            new Recorder("one") {
              @Override
              public EventAdapter<String, ?> eventAdapter() {
                return new Versions();
              }

              @Override
              public Set<String> tagsFor(String event) {
                return Set.of("t" + event);
              }
            };
    assertThat(recovered("", recorder, List.of("7"), List.of("88")))
        .containsExactly("short 7", "long", "88");
    assertThat(tags("journal", "one")).containsExactly(List.of("t7"), List.of("t88"));
  }

  private static List<String> twelve(String text) {
    return IntStream.range(0, 12).mapToObj(i -> text + i).toList();
  }

  @Test
  void twoJournalsOfOneSystemHaveTheirOwnFolders() {
    String second =
        """
        audit { class = "dev.troupe.journal.LogJournal", folder = "%1$s/audit" }
        audit-snapshots = ${troupe.snapshot-store} { folder = "%1$s/audit-snapshots" }
        """
            .formatted(folder);
    Supplier<Recorder> audit =
        () ->
            new Recorder("one") {
              @Override
              public String journalPluginId() {
                return "audit";
              }

              @Override
              public String snapshotPluginId() {
                return "audit-snapshots";
              }
            };
    assertThat(recovered(second, audit, twelve("audit"))).isEqualTo(twelve("audit"));
    assertThat(recovered(second, () -> new Recorder("one"), twelve("usual")))
        .isEqualTo(twelve("usual"));
    assertThat(recovered(second, audit)).isEqualTo(twelve("audit"));
    for (String each : List.of("journal", "snapshots", "audit", "audit-snapshots")) {
      assertThat(folder.resolve(each)).isNotEmptyDirectory();
    }
  }

  @Test
  void actorCanSupplyItsJournalSettings() {
    Config own =
        ConfigFactory.parseString(
            """
            tenant-7 { class = "dev.troupe.journal.LogJournal", folder = "%1$s/seven" }
            tenant-7-snapshots {
              class = "dev.troupe.journal.snapshot.FileSnapshotStore"
              folder = "%1$s/seven-snapshots"
            }
            """
                .formatted(folder));
    Supplier<Recorder> tenant =
        () ->
            new Recorder("one") {
              @Override
              public String journalPluginId() {
                return "tenant-7";
              }

              @Override
              public Optional<Config> journalPluginConfig() {
                return Optional.of(own);
              }

              @Override
              public String snapshotPluginId() {
                return "tenant-7-snapshots";
              }

              @Override
              public Optional<Config> snapshotPluginConfig() {
                return Optional.of(own);
              }
            };
    assertThat(recovered("", tenant, twelve("text"))).isEqualTo(twelve("text"));
    assertThat(folder.resolve("seven")).isNotEmptyDirectory();
    assertThat(folder.resolve("seven-snapshots")).isNotEmptyDirectory();
  }
}

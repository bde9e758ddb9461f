package dev.troupe.journal.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.log.storage.FileStorage;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Events move from one journal of an ActorSystem to another, and through files. */
@Timeout(120)
class EventLinesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String IN_MEMORY = "pekko.persistence.journal.inmem";

  /** Persists strings in the given journal; without any, it replies with its state. */
  private record Add(List<String> texts, ActorRef<List<String>> replyTo) {}

  private static final class Texts extends EventSourcedBehavior<Add, String, List<String>> {
    private final String journal;

    Texts(String id, String journal) {
      super(PersistenceId.ofUniqueId(id));
      this.journal = journal;
    }

    @Override
    public String journalPluginId() {
      return journal;
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of("text");
    }

    @Override
    public List<String> emptyState() {
      return List.of();
    }

    @Override
    public CommandHandler<Add, String, List<String>> commandHandler() {
      return (state, add) -> Effect().persist(add.texts()).thenReply(add.replyTo(), all -> all);
    }

    @Override
    public EventHandler<List<String>, String> eventHandler() {
      return (state, event) -> {
        var all = new ArrayList<>(state);
        all.add(event);
        return all;
      };
    }
  }

  @TempDir Path folder;

  private interface InSystem {
    void run(ActorTestKit kit) throws Exception;
  }

  private void inSystem(String journal, InSystem body) throws Exception {
    ActorTestKit kit =
        ActorTestKit.create(
            ConfigFactory.load(
                ConfigFactory.parseString(
                    """
                    pekko.persistence.journal.plugin = "troupe.journal"
                    pekko.loglevel = WARNING
                    troupe.journal.folder = "%s/%s"
                    """
                        .formatted(folder, journal))));
    try {
      body.run(kit);
    } finally {
      kit.shutdownTestKit();
    }
  }

  private static List<String> add(ActorTestKit kit, String id, String journal, String... texts) {
    TestProbe<List<String>> all = kit.createTestProbe();
    var actor = kit.spawn(new Texts(id, journal));
    actor.tell(new Add(List.of(texts), all.ref()));
    List<String> told = all.receiveMessage(TIMEOUT);
    kit.stop(actor);
    return told;
  }

  @Test
  void eventsGoToAnotherJournalAndToFilesAndBack() throws Exception {
    var lines = new ArrayList<String>();
    inSystem(
        "first",
        kit -> {
          add(kit, "a", "troupe.journal", "one", "two");
          add(kit, "b", "troupe.journal", "größer");
          add(kit, "a", "troupe.journal", "three");
          var journal =
              PersistenceQuery.get(kit.system())
                  .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER);
          lines.addAll(
              EventLines.from(journal, kit.system())
                  .runWith(Sink.seq(), kit.system())
                  .toCompletableFuture()
                  .get(30, TimeUnit.SECONDS));
          assertThat(lines).hasSize(4);
          EventLines.from(journal, kit.system())
              .runWith(EventLines.into(IN_MEMORY, kit.system()), kit.system())
              .toCompletableFuture()
              .get(30, TimeUnit.SECONDS);
          assertThat(add(kit, "a", IN_MEMORY, "four"))
              .containsExactly("one", "two", "three", "four");
          assertThat(add(kit, "b", IN_MEMORY)).containsExactly("größer");
        });
    JournalImport.create(
        folder.resolve("second"), new StringReader(String.join("\n", lines)), count -> {});
    inSystem(
        "second",
        kit ->
            assertThat(add(kit, "a", "troupe.journal", "five"))
                .containsExactly("one", "two", "three", "five"));
  }

  private static Done into(ActorTestKit kit, List<String> lines) throws Exception {
    return Source.from(lines)
        .runWith(EventLines.into(IN_MEMORY, kit.system()), kit.system())
        .toCompletableFuture()
        .get(30, TimeUnit.SECONDS);
  }

  /** Includes tags and atomic writes, which queries do not report. */
  @Test
  void anExportOfFilesGoesIntoAnotherJournal() throws Exception {
    inSystem("first", kit -> add(kit, "a", "troupe.journal", "one", "two"));
    List<String> lines = new ArrayList<>();
    try (var journal = JournalView.open(FileStorage.open(folder.resolve("first")))) {
      journal.events(id -> true, (position, event) -> lines.add(event.toJson()));
    }
    assertThat(lines.getFirst())
        .contains("\"payload\":\"one\"", "\"tags\":[\"text\"]", "\"atomicWithNext\":true");
    inSystem(
        "third",
        kit -> {
          into(kit, lines);
          assertThat(add(kit, "a", IN_MEMORY)).containsExactly("one", "two");
          assertThatThrownBy(() -> into(kit, lines.subList(0, 1)))
              .hasStackTraceContaining("ends inside an atomic write, after event 1 of a");
          assertThatThrownBy(() -> into(kit, List.of("{}")))
              .hasStackTraceContaining("field 'persistenceId' is missing");
        });
  }
}

package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.journal.tools.EventLines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates from the embedded journal to the cluster journal, and back. */
@Tag("slow")
class MovingTest {

  private static final String JOURNALS =
      """
      former { class = "dev.troupe.journal.LogJournal", folder = "FOLDER/former" }
      former-read { class = "dev.troupe.journal.query.LogReadJournalProvider", write-plugin = "former" }
      next { class = "dev.troupe.journal.LogJournal", folder = "FOLDER/next" }
      """;

  private record Add(String text, ActorRef<String> replyTo) {}

  /** Replies with all its events. */
  private static final class Diary extends EventSourcedBehavior<Add, String, String> {
    private final String journal;

    Diary(String journal) {
      super(PersistenceId.of("Diary", "a"));
      this.journal = journal;
    }

    @Override
    public String journalPluginId() {
      return journal;
    }

    @Override
    public String snapshotPluginId() {
      return journal.equals("troupe.cluster-journal") ? "" : "troupe.snapshot-store";
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Add, String, String> commandHandler() {
      return (all, add) -> Effect().persist(add.text()).thenReply(add.replyTo(), now -> now);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }
  }

  @Test
  void eventsMigrateInBothDirections(@TempDir Path folder) throws Exception {
    var journals = ConfigFactory.parseString(JOURNALS.replace("FOLDER", folder.toString()));
    var kit = ActorTestKit.create(journals.withFallback(TckConfig.in("moving")));
    try {
      var system = kit.system();
      assertThat(add(kit, "former", "a")).isEqualTo("a");
      assertThat(add(kit, "former", "b")).isEqualTo("ab");
      var queries = PersistenceQuery.get(system);
      var former = queries.getReadJournalFor(LogReadJournal.class, "former-read");
      EventLines.from(former, system)
          .runWith(EventLines.into("troupe.cluster-journal", system), system)
          .toCompletableFuture()
          .get(60, TimeUnit.SECONDS);
      assertThat(add(kit, "troupe.cluster-journal", "c")).isEqualTo("abc");
      var here = queries.getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER);
      EventLines.from(here, system)
          .runWith(EventLines.into("next", system), system)
          .toCompletableFuture()
          .get(60, TimeUnit.SECONDS);
      assertThat(add(kit, "next", "d")).isEqualTo("abcd");
    } finally {
      kit.shutdownTestKit();
    }
  }

  private static String add(ActorTestKit kit, String journal, String text) {
    TestProbe<String> probe = kit.createTestProbe();
    var diary = kit.spawn(new Diary(journal));
    diary.tell(new Add(text, probe.getRef()));
    String all = probe.receiveMessage(Duration.ofSeconds(30));
    kit.stop(diary);
    return all;
  }
}

package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The log that is kept on disk for a replica that is down. */
@Tag("slow")
class CatchUpTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String SHORT_LOG =
      "troupe.replicated-log.groups.cluster-journal-0.trailing-entries = 5";

  private static void write(SimulatedJournal journal, String id) {
    for (int i = 1; i <= 80; i++) {
      long revision = i;
      journal.await(
          "app", on -> SwarmStates.store(on).upsertObject(id, revision, id.repeat(200), ""));
    }
  }

  @Test
  void restartedReplicaCopiesNoFile() {
    try (var sim = SimulatedJournal.builder(1, 0, node -> {}).config(SHORT_LOG).start()) {
      var journal = new SimulatedJournal(sim);
      journal.awaitHealth(1, TIMEOUT);
      var messages = new ArrayList<String>();
      sim.network().observe((from, to, what) -> () -> messages.add(what));
      var absent = journal.leader();
      absent.kill();
      write(journal, "public");
      absent.restart();
      journal.awaitHealth(1, TIMEOUT);
      assertThat(messages).isNotEmpty().noneMatch(it -> it.endsWith("Piece"));
    }
  }

  /** The compaction cannot complete yet, but does not visit the other replicas again. */
  @Test
  void compactionDropsErasedDataThatALaggingReplicaStillNeeds() throws IOException {
    try (var sim = SimulatedJournal.builder(1, 0, node -> {}).config(SHORT_LOG).start()) {
      var journal = new SimulatedJournal(sim);
      journal.awaitHealth(1, TIMEOUT);
      sim.network().cut(journal.leader().id(), journal.follower().id());
      write(journal, "secret");
      journal.await("app", on -> JournalAdmin.get(on).maintenance().erase("secret"));
      assertThat(SimulatedJournal.filesContaining(journal.leader(), 1, "secret")).isNotEmpty();
      sim.node("app").call("compact", on -> JournalAdmin.get(on).maintenance().compact());
      sim.runFor(Duration.ofSeconds(10));
      assertThat(SimulatedJournal.filesContaining(journal.leader(), 1, "secret")).isEmpty();
    }
  }
}

package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What worked with the first release still works: its disks open, and its clusters start.
 *
 * <p>{@code -Dtroupe.golden=FOLDER} writes the archive with the classes under test.
 */
@Tag("slow")
class FirstReleaseTest {

  private static final String ARCHIVE = "first-release.zip";
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final List<String> FOLDERS =
      List.of(
          "journal",
          "snapshots",
          "troupe.cluster-journal.cluster-journal-0",
          "troupe.cluster-journal.cluster-journal-1");
  private static final int EVENTS = 23;

  /** Its slice moves to the second group. The actor deletes its events after snapshots. */
  private static final String MOVED = Character.toString(1000);

  private static final String STAYED = "a";

  /** The offset of the last event of {@link #MOVED}, as the first release issued it. */
  private static final Offset STORED_OFFSET = Offset.sequence(24 * 1024 + 1000);

  private Simulation sim;
  private SimulatedJournal journal;

  private void start(int nodes, String settings) {
    sim =
        Simulation.seeded(1)
            .nodes(nodes, node -> Behaviors.empty())
            .client("app", node -> Behaviors.empty())
            .config(
                """
                pekko.actor.provider = cluster
                pekko.cluster.seed-nodes = ["pekko://simulation@node-app:25520"]
                pekko.cluster { seed-node-timeout = 1s, retry-unsuccessful-join-after = 1s, allow-weakly-up-members = 1s }
                pekko.persistence.journal.plugin = troupe.cluster-journal
                pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
                troupe.cluster-journal { groups = 1, snapshot-every = 2KiB }
                """
                    + settings)
            .start();
    journal = new SimulatedJournal(sim);
  }

  @AfterEach
  void stop() {
    sim.close();
  }

  private void restartWithTwoGroups() {
    for (SimulatedNode node : sim.nodes()) {
      node.configure("troupe.cluster-journal.groups = 2");
      node.restart();
    }
    sim.runFor(Duration.ofSeconds(20));
  }

  /** Recovers an actor, persists events, and returns the number of the last. */
  private long count(String id, int events) {
    ActorRef<Counting.Command> actor =
        journal.await(
            "app",
            on ->
                CompletableFuture.completedStage(
                    on.systemActorOf(
                        new Counting(id, id.equals(MOVED)),
                        "actor" + id.hashCode(),
                        Props.empty())));
    long last = 0;
    for (int i = 0; i < events; i++) {
      last =
          journal.<Long>await(
              "app",
              on ->
                  AskPattern.ask(
                      actor, Counting.Next::new, Duration.ofSeconds(20), on.scheduler()));
    }
    return last;
  }

  private List<EventEnvelope> after(Offset offset) {
    return journal.await(
        "app",
        on ->
            PersistenceQuery.get(on)
                .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
                .currentEventsByTag("number", offset)
                .runWith(Sink.seq(), on));
  }

  @Test
  void journalStartsWhileListedNodesWithoutAReplicaAreDown() {
    start(3, SimulatedJournal.nodes("n1", "n2", "n3", "n4", "n5"));
    sim.runFor(Duration.ofSeconds(20));

    assertThat(count(STAYED, 1)).isEqualTo(1);
  }

  @Test
  void disksOpenAndOffsetsStayValid() throws IOException {
    start(3, SimulatedJournal.nodes("n1", "n2", "n3"));
    String golden = System.getProperty("troupe.golden");
    if (golden != null) {
      populate();
      save(Path.of(golden, ARCHIVE));
    }
    sim.nodes().forEach(SimulatedNode::kill);
    if (golden == null) {
      load();
    }
    restartWithTwoGroups();

    assertThat(count(MOVED, 1)).isEqualTo(EVENTS + 1);
    assertThat(count(STAYED, 1)).isEqualTo(EVENTS + 1);
    assertThat(after(STORED_OFFSET)).hasSize(EVENTS + 2);
    assertThat(journal.await("app", on -> SwarmStates.store(on).getObject(MOVED)).value())
        .contains("state");
    if (golden == null) {
      journal.await("app", on -> JournalAdmin.get(on).maintenance().erase(MOVED));
      journal.await("app", on -> JournalAdmin.get(on).maintenance().compact());
      assertThat(after(Offset.noOffset()))
          .extracting(EventEnvelope::persistenceId)
          .hasSize(EVENTS + 1)
          .containsOnly(STAYED);
    }
  }

  private void populate() {
    sim.runFor(Duration.ofSeconds(20));
    count(MOVED, EVENTS);
    assertThat(after(Offset.noOffset()).getLast().offset()).isEqualTo(STORED_OFFSET);
    journal.await("app", on -> SwarmStates.store(on).upsertObject(MOVED, 1, "state", ""));
    sim.nodes().forEach(SimulatedNode::kill);
    restartWithTwoGroups();
    count(STAYED, EVENTS);
  }

  private void save(Path archive) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (String node : NODES) {
        for (String name : FOLDERS) {
          var folder = sim.node(node).disk().folder(name);
          for (String file : folder.list()) {
            var bytes = ByteBuffer.allocate((int) folder.size(file));
            try (var in = folder.openForRead(file)) {
              in.read(bytes, 0);
            }
            zip.putNextEntry(new ZipEntry(String.join("/", node, name, file)));
            zip.write(bytes.array());
          }
        }
      }
    }
  }

  private void load() throws IOException {
    NODES.forEach(node -> sim.node(node).disk().replace());
    try (var zip = new ZipInputStream(getClass().getResourceAsStream(ARCHIVE))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        String[] path = entry.getName().split("/", 3);
        try (var out = sim.node(path[0]).disk().folder(path[1]).openForAppend(path[2])) {
          out.append(ByteBuffer.wrap(zip.readAllBytes()));
        }
      }
    }
  }
}

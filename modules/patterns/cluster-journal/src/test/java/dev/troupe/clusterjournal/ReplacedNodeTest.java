package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.ask.Asks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On real nodes, since their settings differ. */
@Tag("cluster")
@Timeout(240)
@SuppressWarnings("deprecation") // the released entry points must keep working
class ReplacedNodeTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private Nodes nodes;

  @BeforeEach
  void begin(@TempDir Path folder) {
    nodes = new Nodes(folder, 2);
  }

  @AfterEach
  void end() throws Exception {
    nodes.close();
  }

  private static void write(ActorSystem<?> system, String text) throws Exception {
    var notes = system.systemActorOf(new Notes("notes"), text, Props.empty());
    Asks.get(system)
        .<Notes.Add, Done>ask(notes, to -> new Notes.Add(List.of(text), to), TIMEOUT)
        .toCompletableFuture()
        .get();
  }

  /** After a second original node is lost, the majority depends on the new node. */
  @Test
  void newNodeTakesOverTheReplicasOfALostOne() throws Exception {
    var one = nodes.start("one", "one", "two", "three");
    nodes.start("two", "one", "two", "three");
    nodes.start("three", "one", "two", "three");
    write(one, "first");
    nodes.stop("three");
    var tooEarly = JournalNodes.replace(one, "three", "four", Duration.ofSeconds(5));
    assertThatThrownBy(() -> tooEarly.toCompletableFuture().get())
        .hasMessageContaining("four has not yet joined")
        .hasMessageContaining("four has not answered yet");
    var four = nodes.start("four", "one", "two", "four");
    JournalNodes.replace(one, "three", "four", TIMEOUT).toCompletableFuture().get();
    nodes.stop("two");
    write(four, "second");
    var journal =
        PersistenceQuery.get(four)
            .getReadJournalFor(ClusterReadJournal.class, "troupe.cluster-read-journal");
    var events =
        journal
            .currentEventsByPersistenceId("notes", 0, Long.MAX_VALUE)
            .map(envelope -> envelope.event())
            .runWith(Sink.seq(), four);
    assertThat(events.toCompletableFuture().get()).containsExactly("first", "second");
  }
}

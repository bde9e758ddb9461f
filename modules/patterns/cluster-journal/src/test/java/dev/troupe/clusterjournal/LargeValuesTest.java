package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events and states that exceed one command, with the default limits; and read-only recovery. */
@SuppressWarnings("deprecation") // the released entry points must keep working
@Tag("slow")
@Tag("sweep")
class LargeValuesTest {

  private static final String READ_ONLY = "-read-only";

  /** Persists a text for each number that it receives; lists the recovered hashes otherwise. */
  private static class Notebook extends AbstractPersistentActor {
    private final String id;
    private final List<Integer> recovered = new ArrayList<>();

    Notebook(String id) {
      this.id = id;
    }

    /** Pekko's constructor asks for the plugins, when captured variables are set but not fields. */
    static Notebook create(String id, String pluginSuffix) {
      return new Notebook(id) {
        @Override
        public String journalPluginId() {
          return "troupe.cluster-journal" + pluginSuffix;
        }

        @Override
        public String snapshotPluginId() {
          return "troupe.cluster-snapshot-store" + pluginSuffix;
        }
      };
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().match(String.class, it -> recovered.add(it.hashCode())).build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(
              Integer.class,
              size -> persist(new Tagged(text(size), Set.of("tag")), done -> reply("written")))
          .matchAny(other -> reply(recovered.toString()))
          .build();
    }

    @Override
    public void onPersistRejected(Throwable cause, Object event, long number) {
      reply("rejected: " + cause.getMessage());
    }

    @Override
    public void onPersistFailure(Throwable cause, Object event, long number) {
      reply("failed: " + cause.getMessage());
    }

    private void reply(String text) {
      getSender().tell(text, getSelf());
    }
  }

  private Simulation sim;
  private SimulatedJournal journal;
  private int actors;

  private void start(String settings) {
    sim = SimulatedJournal.builder(1, 0, node -> {}).config(settings).start();
    journal = new SimulatedJournal(sim);
    journal.awaitHealth(1, Duration.ofMinutes(1));
  }

  @AfterEach
  void stop() {
    sim.close();
  }

  /** Not periodic, so that swapped chunks show. */
  private static String text(int size) {
    char[] text = new char[size];
    for (int i = 0; i < size; i++) {
      text[i] = (char) ('a' + (i + i / 1009) % 26);
    }
    return new String(text);
  }

  private static String hashOf(int size) {
    return List.of(text(size).hashCode()).toString();
  }

  private ActorRef spawn(String id, String pluginSuffix) {
    var props = Props.create(Notebook.class, () -> Notebook.create(id, pluginSuffix));
    return journal.await(
        "app",
        on ->
            CompletableFuture.completedStage(
                ((ExtendedActorSystem) on.classicSystem()).systemActorOf(props, "a" + ++actors)));
  }

  private static CompletionStage<String> send(ActorRef actor, Object message) {
    return Patterns.ask(actor, message, Duration.ofSeconds(20)).thenApply(String.class::cast);
  }

  private String ask(ActorRef actor, Object message) {
    return journal.await("app", on -> send(actor, message));
  }

  private static CompletionStage<List<Integer>> taggedHashes(ActorSystem<?> system) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
        .currentEventsByTag("tag", Offset.noOffset())
        .map(it -> it.event().hashCode())
        .runWith(Sink.seq(), system);
  }

  @Test
  void eventOfEightMegabytesIsWrittenWhileOthersKeepWriting() {
    start("troupe.cluster-journal.snapshot-every = 8MiB");
    ActorRef large = spawn("large", "");
    ActorRef small = spawn("small", "");
    ask(large, "recover");
    var written = new CompletableFuture<String>();
    sim.node("app").call("write", on -> send(large, 8_000_000).thenAccept(written::complete));
    int meanwhile = 0;
    while (!written.isDone()) {
      assertThat(ask(small, 10)).isEqualTo("written");
      meanwhile++;
    }
    assertThat(written).isCompletedWithValue("written");
    assertThat(meanwhile).as("small writes during its 81 chunks").isGreaterThan(40);
    assertThat(ask(spawn("large", ""), "recover")).isEqualTo(hashOf(8_000_000));
  }

  @Test
  void valuesBeyondTheLimitAreRejectedAtOnce() {
    start("");
    ActorRef actor = spawn("large", "");
    ask(actor, "recover");
    Duration before = sim.time();
    assertThat(ask(actor, 8 << 20)).startsWith("rejected").contains("the limit is 8388608");
    assertThatThrownBy(
            () ->
                journal.await(
                    "app", on -> SwarmStates.store(on).upsertObject("a", 1, text(8 << 20), "")))
        .hasMessageContaining("the limit is 8388608");
    assertThat(sim.time()).isEqualTo(before);
    assertThat(ask(actor, 10)).isEqualTo("written");
  }

  @Test
  void largeEventIsRejectedUntilAllMembersSupportChunks() {
    start("troupe.replicated-log.max-feature-level = 1");
    ActorRef actor = spawn("large", "");
    assertThat(ask(actor, 200_000)).startsWith("rejected").contains(Journal.NEEDS_UPGRADE);
    assertThat(ask(actor, 10)).isEqualTo("written");
    assertThat(ask(spawn("large", ""), "recover")).isEqualTo(hashOf(10));
  }

  @Test
  void backupCarriesLargeEventsAndStates(@TempDir Path folder) {
    start("");
    ask(spawn("large", ""), 250_000);
    journal.await("app", on -> SwarmStates.store(on).upsertObject("large", 1, text(260_000), ""));
    Path backup = folder.resolve("backup");
    journal.await("app", on -> JournalBackup.write(on, backup, progress -> {}));
    for (SimulatedNode node : sim.nodes()) {
      node.kill();
      node.disk().replace();
    }
    sim.nodes().forEach(SimulatedNode::restart);
    journal.awaitHealth(1, Duration.ofMinutes(1));
    journal.await("app", on -> JournalBackup.restore(on, backup, progress -> {}));

    assertThat(ask(spawn("large", ""), "recover")).isEqualTo(hashOf(250_000));
    assertThat(journal.await("app", LargeValuesTest::taggedHashes)).hasToString(hashOf(250_000));
    var state = journal.await("app", on -> SwarmStates.store(on).getObject("large"));
    assertThat(state.value().map(Object::hashCode)).contains(text(260_000).hashCode());
  }

  @Test
  void readOnlyRecoveryDoesNotFenceTheWriterAndCannotWrite() {
    start("");
    ActorRef writer = spawn("notes", "");
    ask(writer, 10);
    ActorRef reader = spawn("notes", READ_ONLY);
    assertThat(ask(reader, "recover")).isEqualTo(hashOf(10));
    assertThat(ask(reader, 10)).startsWith("failed: this plugin is read-only");
    assertThat(ask(writer, 10)).isEqualTo("written");
  }
}

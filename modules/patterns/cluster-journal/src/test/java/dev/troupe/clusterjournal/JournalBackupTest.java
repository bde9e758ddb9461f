package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.ask.Asks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From a node with two groups, whose actors write meanwhile, to three nodes with four. */
@Tag("cluster")
@Timeout(240)
@SuppressWarnings("deprecation") // the released entry points must keep working
class JournalBackupTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path folder;

  /** The last number that each actor has confirmed. */
  private final Map<String, Long> confirmed = new ConcurrentSkipListMap<>();

  private ActorTestKit kit;
  private ActorSystem<?> running;
  private Nodes nodes;
  private ActorSystem<?> empty;

  @BeforeEach
  void start() throws IOException {
    kit = ActorTestKit.create(TckConfig.in("backup"));
    running = kit.system();
    nodes = new Nodes(folder, 4);
    empty = nodes.start("one", "one", "two", "three");
    nodes.start("two", "one", "two", "three");
    nodes.start("three", "one", "two", "three");
  }

  @AfterEach
  void stop() throws Exception {
    kit.shutdownTestKit();
    nodes.close();
  }

  private static <T> T now(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static ActorRef<Counting.Command> counting(ActorSystem<?> system, String id) {
    return system.systemActorOf(new Counting(id, id.startsWith("forgetful")), id, Props.empty());
  }

  private static long ask(
      ActorSystem<?> system,
      ActorRef<Counting.Command> actor,
      Function<ActorRef<Long>, Counting.Command> question)
      throws Exception {
    return now(Asks.get(system).<Counting.Command, Long>ask(actor, question::apply, TIMEOUT));
  }

  /** Asks for the next number as soon as it has one. */
  private void busy(String id, ActorRef<Counting.Command> actor) {
    kit.spawn(
        Behaviors.<Long>setup(
            context -> {
              actor.tell(new Counting.Next(context.getSelf()));
              return Behaviors.receiveMessage(
                  number -> {
                    confirmed.put(id, number);
                    actor.tell(new Counting.Next(context.getSelf()));
                    return Behaviors.same();
                  });
            }));
  }

  private static List<EventEnvelope> events(ActorSystem<?> system, Offset after) throws Exception {
    return now(
        PersistenceQuery.get(system)
            .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
            .currentEventsByTag("number", after)
            .runWith(Sink.seq(), system));
  }

  private static ClusterDurableStateStore<String> states(ActorSystem<?> system) {
    @SuppressWarnings("unchecked")
    ClusterDurableStateStore<String> store =
        DurableStateStoreRegistry.get(system)
            .getDurableStateStoreFor(
                ClusterDurableStateStore.class, ClusterDurableStateStore.IDENTIFIER);
    return store;
  }

  @Test
  void everyActorRecoversAConsistentStateInAnotherCluster() throws Exception {
    var actors = new TreeMap<String, ActorRef<Counting.Command>>();
    for (String id : List.of("forgetful-a", "forgetful-b", "c", "d", "e")) {
      actors.put(id, counting(running, id));
      busy(id, actors.get(id));
    }
    now(states(running).upsertObject("state", 1, "first", "tag"));
    now(states(running).upsertObject("state", 2, "second", "tag"));
    kit.createTestProbe()
        .awaitAssert(
            TIMEOUT,
            () -> {
              assertThat(confirmed)
                  .hasSize(5)
                  .allSatisfy((id, last) -> assertThat(last).isGreaterThan(30));
              return "enough";
            });
    var before = new TreeMap<>(confirmed);
    Path backup = folder.resolve("backup.gz");
    var written = now(JournalBackup.write(running, backup, progress -> {}));
    assertThat(written.ids()).isEqualTo(6);
    assertDamagedFilesAreRejected(backup);

    var restored = now(JournalBackup.restore(empty, backup, progress -> {}));
    assertThat(restored).isEqualTo(written);
    for (String id : actors.keySet()) {
      var there = counting(empty, id);
      long state = ask(empty, there, Counting.Tell::new);
      assertThat(state)
          .as(id)
          .isBetween(before.get(id), ask(running, actors.get(id), Counting.Tell::new));
      assertThat(ask(empty, there, Counting.Next::new)).as(id).isEqualTo(state + 1);
    }
    assertReadersResumeFromTheirOffsets();
    assertThat(now(states(empty).getObject("state")).revision()).isEqualTo(2);
    now(states(empty).upsertObject("state", 3, "third", "tag"));
    assertThat(
            now(states(empty).currentChanges("tag", Offset.noOffset()).runWith(Sink.seq(), empty)))
        .hasSize(1);
    assertThatThrownBy(() -> now(JournalBackup.restore(empty, backup, progress -> {})))
        .hasStackTraceContaining("was already restored into this cluster");
    Path other = folder.resolve("other.gz");
    now(JournalBackup.write(running, other, progress -> {}));
    assertThatThrownBy(() -> now(JournalBackup.restore(empty, other, progress -> {})))
        .hasStackTraceContaining("is not empty");
  }

  /** Two of three nodes are down for longer than the request timeout. */
  @Test
  void backupSurvivesAnOutage() throws Exception {
    now(states(empty).upsertObject("state", 1, "first", "tag"));
    nodes.stop("two");
    nodes.stop("three");
    var written = JournalBackup.write(empty, folder.resolve("backup.gz"), progress -> {});
    assertThatThrownBy(() -> now(states(empty).getObject("state")))
        .hasStackTraceContaining("no majority of the group replied within");
    assertThat(written.toCompletableFuture()).isNotDone();
    nodes.start("two", "one", "two", "three");
    assertThat(now(written)).isEqualTo(new JournalBackup.Content(1, 0));
  }

  private void assertDamagedFilesAreRejected(Path backup) throws Exception {
    byte[] whole = Files.readAllBytes(backup);
    byte[] changed = whole.clone();
    changed[whole.length / 2] ^= 1;
    var damages =
        Map.of(
            "changed", changed,
            "cut", Arrays.copyOf(whole, whole.length - 100),
            "without-end", Arrays.copyOf(whole, whole.length - 8),
            "nothing", new byte[0],
            "text", "no backup".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    for (var damage : damages.entrySet()) {
      Path file = Files.write(folder.resolve(damage.getKey()), damage.getValue());
      assertThatThrownBy(() -> now(JournalBackup.restore(empty, file, progress -> {})))
          .hasStackTraceContaining(file + " is not a complete backup");
    }
    assertThat(events(empty, Offset.noOffset())).as("nothing was written").isEmpty();
  }

  /** No event that was read in the first cluster is repeated, and no later one is skipped. */
  private void assertReadersResumeFromTheirOffsets() throws Exception {
    var offsets =
        events(running, Offset.noOffset()).stream()
            .collect(
                Collectors.toMap(
                    it -> it.persistenceId() + it.sequenceNr(), EventEnvelope::offset));
    var there = events(empty, Offset.noOffset());
    var own = there.subList(there.size() - 5, there.size());
    var taken = there.subList(0, there.size() - 5);
    assertThat(own)
        .extracting(EventEnvelope::persistenceId)
        .containsExactlyInAnyOrderElementsOf(confirmed.keySet());
    assertThat(taken)
        .filteredOn(it -> !it.persistenceId().startsWith("forgetful"))
        .isNotEmpty()
        .allSatisfy(
            it ->
                assertThat(it.offset())
                    .isEqualTo(offsets.get(it.persistenceId() + it.sequenceNr())));
    assertThat(events(empty, taken.getLast().offset())).hasSize(5);
  }
}

package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.twophase.Resource;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Two-phase commit on {@code troupe.conf}, when its settings change and its parts fail. */
@Tag("slow")
class TwoPhaseOperationTest {
  private static final String TROUPE_CONF =
      "include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]\n";
  private static final String ALL_GROUPS = "troupe.replicated-log.voters";
  private static final String ONE_GROUP = "troupe.replicated-log.groups.transactions.voters";
  private static final String VOTERS = " = [n1, n2, n3]\n";

  @Test
  void nodeStopsInsteadOfForgettingTheDecisionsWhenTheSettingIsRemoved() {
    try (var sim = start(ALL_GROUPS + VOTERS)) {
      append(sim, "a");

      assertThat(logUntilExit(sim, ALL_GROUPS + " = []")).contains("Set " + ONE_GROUP);
    }
  }

  @Test
  void nodeStopsInsteadOfForgettingTheDecisionsWhenTheSettingIsAdded() {
    try (var sim = start("")) {
      append(sim, "a");

      assertThat(logUntilExit(sim, ALL_GROUPS + VOTERS)).contains("Remove " + ALL_GROUPS);
    }
  }

  @Test
  void settingOfOneGroupKeepsTheDecisionsAndPutsTheKeysIntoTheBackup() {
    try (var sim = start(ALL_GROUPS + VOTERS)) {
      append(sim, "a");
      Calls.await(sim, "n1", it -> CoordinationService.get(it).keys(Long.class).put("price", 9L));
      assertThat(notices(sim)).singleElement().asString().contains("omits", "coordination");

      deploy(sim, ALL_GROUPS + " = []\n" + ONE_GROUP + VOTERS);

      assertThat(Calls.await(sim, "n1", (ActorSystem<?> it) -> run(it, "a")))
          .isInstanceOf(TwoPhase.Committed.class);
      assertThat(append(sim, "b")).isEqualTo("ab");
      assertThat(
              Calls.await(
                      sim, "n1", it -> CoordinationService.get(it).keys(Long.class).get("price"))
                  .value())
          .contains(9L);
      assertThat(notices(sim)).isEmpty();
    }
  }

  @Test
  void restoreNamesTheKeysThatAnEarlierBackupLacks(@TempDir Path folder) {
    try (var sim = start(ALL_GROUPS + VOTERS)) {
      Path file = folder.resolve("base.gz");
      Calls.await(sim, "n1", it -> JournalAdmin.get(it).backup(file));

      sim.nodes().forEach(SimulatedNode::crash);
      for (SimulatedNode node : sim.nodes()) {
        node.disk().replace();
        node.configure(ALL_GROUPS + " = []\n" + ONE_GROUP + VOTERS);
        node.configure("troupe.cluster-journal.restore-from = \"%s\"".formatted(file));
        node.restart();
      }

      assertThat(notices(sim.runFor(ofSeconds(50))))
          .singleElement()
          .asString()
          .startsWith("the restore omitted the Raft group coordination");
    }
  }

  @Test
  void survivorThatRestartsWithoutAQuorumIsForcedWithItsDecisions() {
    try (var sim = start("")) {
      append(sim, "a");
      sim.nodes().forEach(SimulatedNode::crash);
      sim.node("n1").restart();
      sim.runFor(ofSeconds(40));

      var lost = List.of("n2", "n3");
      var forced = Calls.await(sim, "n1", it -> JournalAdmin.get(it).forceNewCluster(lost, false));

      assertThat(forced.groups()).anyMatch(it -> it.name().equals("transactions"));
    }
  }

  @Test
  void forceIncludesTheDecisionsIfTheLostNodesRunEmptyAndWarnsOfPartialCommits() {
    try (var sim = start("")) {
      append(sim, "a");
      sim.runFor(ofSeconds(2)).nodes().forEach(SimulatedNode::crash);
      var lost = List.of("n2", "n3");
      lost.forEach(it -> sim.node(it).disk().replace());
      sim.nodes().forEach(SimulatedNode::restart);
      sim.runFor(ofSeconds(60));

      var forced = Calls.await(sim, "n1", it -> JournalAdmin.get(it).forceNewCluster(lost, false));

      assertThat(forced.groups())
          .filteredOn(it -> it.name().equals("transactions"))
          .singleElement()
          .satisfies(it -> assertThat(it.mayBeLost()).contains("committed on only some"));
      assertThat(append(sim.runFor(ofSeconds(60)), "b")).isEqualTo("ab");
    }
  }

  @Test
  void forceWarnsOfPartialCommitsIfTheDecisionsAreInTheJournal() {
    try (var sim = start(ONE_GROUP + VOTERS)) {
      sim.nodes().forEach(SimulatedNode::crash);
      sim.node("n1").restart();
      sim.runFor(ofSeconds(40));

      var lost = List.of("n2", "n3");
      var dryRun = Calls.await(sim, "n1", it -> JournalAdmin.get(it).forceNewCluster(lost, true));

      assertThat(dryRun.groups()).anyMatch(it -> it.mayBeLost().contains("committed on only some"));
    }
  }

  @Test
  void statusCoversTheGroupWithItsOwnVoters() {
    try (var sim = start(ONE_GROUP + VOTERS)) {
      Calls.awaitCleanStatus(sim);
      Calls.stop(sim, "n3");

      assertThat(Calls.await(sim, "n1", it -> JournalAdmin.get(it).status()).problems())
          .anyMatch(it -> it.contains("the Raft group transactions"));
    }
  }

  @Test
  void participantOutlastsAnOutageOfTheJournal() {
    try (var sim = start("")) {
      append(sim, "a");
      List.of("n2", "n3").forEach(it -> sim.node(it).pause());
      var _ = Calls.send(sim, "n1", it -> run(it, "lost"));
      sim.runFor(ofSeconds(12));
      List.of("n2", "n3").forEach(it -> sim.node(it).resume());
      sim.runFor(ofSeconds(40));

      assertThat(append(sim, "b")).startsWith("a").endsWith("b");
    }
  }

  /** Each request has its own name, because concurrent attempts of one may abort each other. */
  @Test
  void clusterCheckReportsAResourceThatCannotCommit() {
    var requests = new AtomicInteger();
    var check =
        ClusterCheck.of(
                node ->
                    Behaviors.setup(
                        context -> {
                          TwoPhase.start(context, node, new ReadOnlyDatabase());
                          return Behaviors.empty();
                        }))
            .config(TROUPE_CONF)
            .without(ClusterStage.values())
            .recoveryTimeout(ofSeconds(70))
            .workload(List.of("a"), (system, id) -> run(system, id + requests.incrementAndGet()));

    assertThatThrownBy(() -> check.run(1)).hasMessageContainingAll("keeps failing", "read-only");
  }

  private static final class ReadOnlyDatabase implements Resource {
    @Override
    public CompletionStage<Vote> prepare(String branch, List<String> keys, String what) {
      return completedStage(new Commit());
    }

    @Override
    public CompletionStage<?> commit(String branch) {
      return failedStage(new IOException("the database is read-only"));
    }

    @Override
    public CompletionStage<?> rollback(String branch) {
      return completedStage(branch);
    }
  }

  private static Simulation start(String settings) {
    var sim =
        Simulation.seeded(1)
            .config(TROUPE_CONF + settings)
            .nodes(3, TwoPhaseOperationTest::application)
            .start();
    return sim.runFor(ofSeconds(25));
  }

  private static Behavior<Void> application(NodeContext node) {
    Work append =
        (letter, values) ->
            new Work.Possible(new TreeMap<>(Map.of("text", values.get("text") + letter)));
    return Behaviors.setup(
        context -> {
          TwoPhase.start(context, node, append);
          return Behaviors.empty();
        });
  }

  private static void deploy(Simulation sim, String settings) {
    for (SimulatedNode node : sim.nodes()) {
      Calls.stop(sim, node.id().name());
      node.configure(settings);
      node.restart();
      sim.runFor(ofSeconds(40));
    }
  }

  private static String logUntilExit(Simulation sim, String settings) {
    SimulatedNode node = sim.node("n3");
    Calls.stop(sim, "n3");
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    var log = new ListAppender<ILoggingEvent>();
    log.start();
    root.addAppender(log);
    try {
      node.configure(settings);
      node.restart();
      sim.eventually(ofSeconds(90), "the node exits", () -> !node.isUp());
    } finally {
      root.detachAppender(log);
    }
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList().toString();
  }

  /** The letter is also the transaction's id. */
  private static CompletionStage<TwoPhase.End> run(ActorSystem<?> system, String letter) {
    var order = new TwoPhase.Order(new NodeId("n1"), List.of("text"), letter);
    return TwoPhase.of(system).thenCompose(it -> it.run(letter, List.of(order)));
  }

  private static String append(Simulation sim, String letter) {
    var committed = (TwoPhase.Committed) Calls.await(sim, "n1", it -> run(it, letter));
    return committed.values().get(new NodeId("n1")).get("text");
  }

  private static List<String> notices(Simulation sim) {
    return Calls.await(sim, "n1", it -> JournalAdmin.get(it).notices());
  }
}

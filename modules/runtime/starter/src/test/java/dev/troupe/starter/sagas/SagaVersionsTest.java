package dev.troupe.starter.sagas;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.Compatibility;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaInventory.Row;
import dev.troupe.transactions.typedsaga.SagaOperator;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys and rollbacks of a saga whose version 2 has one more step. */
@Tag("slow")
@Tag("sweep")
class SagaVersionsTest {
  private static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);

  private final Map<String, Sagas<Integer>> handles = new TreeMap<>();
  private final Map<String, ActorSystem<?>> systems = new TreeMap<>();
  private Simulation sim;

  private static SagaFlow<Integer> flow(int version, boolean thanks) {
    var flow = new SagaFlow<>("order", version, Integer.class);
    flow.await(APPROVAL, ofDays(30));
    flow.step("ship", it -> {}).asPivot();
    if (thanks) {
      flow.step("thank", it -> {});
    }
    return flow;
  }

  private static Sagas<Integer> onlyFirst(Transactions transactions) {
    return transactions.sagas(flow(1, false));
  }

  private static Sagas<Integer> knowsSecond(Transactions transactions) {
    var v1 = flow(1, false);
    var v2 = flow(2, true);
    return transactions.sagas(v1, v2.build());
  }

  private static Sagas<Integer> startsSecond(Transactions transactions) {
    return transactions.sagas(flow(2, true), flow(1, false).build());
  }

  private static Sagas<Integer> forgetsTheNumber(Transactions transactions) {
    return transactions.sagas(flow(1, true));
  }

  private Release release(Function<Transactions, Sagas<Integer>> code) {
    return Release.of(
        "1.0.0",
        node ->
            Behaviors.setup(
                context -> {
                  systems.put(node.id().name(), context.getSystem());
                  handles.put(node.id().name(), code.apply(Transactions.get(context.getSystem())));
                  return Behaviors.empty();
                }));
  }

  private void start(int nodes, Function<Transactions, Sagas<Integer>> code) {
    start(nodes, code, "");
  }

  private void start(int nodes, Function<Transactions, Sagas<Integer>> code, String more) {
    String settings =
        "include required(classpath(\"troupe.conf\"))\ntroupe.voters = %1$s, troupe.cluster-journal.nodes = %1$s\n"
            .formatted(List.of("n1", "n2", "n3").subList(0, nodes));
    sim =
        Simulation.seeded(1)
            .config(settings + "troupe.saga { shards = 3, max-resident-sagas = 2 }\n" + more)
            .nodes(nodes, release(code))
            .start();
    awaitCluster();
  }

  private void awaitCluster() {
    sim.eventually(ofMinutes(2), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(15));
  }

  private void deploy(String name, Function<Transactions, Sagas<Integer>> code) {
    var node = sim.node(name);
    node.stop();
    sim.eventually(ofMinutes(2), "the exit", () -> !node.isUp());
    node.deploy(release(code));
    node.restart();
    awaitCluster();
  }

  @AfterEach
  void close() {
    sim.close();
  }

  private <R> R call(String node, Function<Sagas<Integer>, CompletionStage<R>> request) {
    var began = new CompletableFuture<Sagas<Integer>>();
    sim.node(node).call("request", system -> began.complete(handles.get(node)));
    var reply = began.thenCompose(request);
    sim.eventually(ofMinutes(2), "a reply", reply::isDone);
    return reply.join();
  }

  private void place(String node, int from, int to) {
    IntStream.range(from, to).forEach(i -> call(node, it -> it.start("o" + i, i)));
    sim.runFor(ofSeconds(6));
  }

  private List<Saga.Standing> approve(String node, int from, int to) {
    IntStream.range(from, to).forEach(i -> call(node, it -> it.signal("o" + i, APPROVAL, true)));
    sim.runFor(ofSeconds(6));
    return IntStream.range(from, to)
        .mapToObj(i -> call(node, it -> it.find("o" + i)).orElseThrow())
        .toList();
  }

  private List<ShardSurvey.Version> versions() {
    return call("n1", Sagas::versions);
  }

  private List<String> gauges(String name) {
    return Monitoring.get(systems.get("n1")).meters().all().stream()
        .filter(it -> it.metric.name().equals(name))
        .map(it -> it.tagValues + " " + it.value())
        .toList();
  }

  @Test
  void sagaRunsItsCallersVersionAndWaitsForANodeThatHasIt() {
    start(3, SagaVersionsTest::onlyFirst);
    deploy("n3", SagaVersionsTest::startsSecond);
    place("n3", 0, 20);
    place("n1", 20, 40);

    assertThat(approve("n1", 20, 40)).allMatch(it -> it.version() == 1 && it.status().ended());
    assertThat(approve("n1", 0, 20))
        .allMatch(it -> it.version() == 2)
        .anyMatch(it -> !it.status().ended());
    var second = versions().getLast();
    assertThat(second.stranded()).isPositive().isEqualTo(second.unfinished());
    assertThat(second.isDeployed()).isTrue();
    deploy("n2", SagaVersionsTest::startsSecond);
    deploy("n1", SagaVersionsTest::startsSecond);
    assertThat(approve("n1", 0, 20))
        .allMatch(it -> it.status() == SagaStatus.COMPLETED && it.steps().size() == 3);
  }

  @Test
  void releaseThatOnlyKnowsAVersionFinishesItsSagasAfterARollback() {
    start(1, SagaVersionsTest::knowsSecond);
    place("n1", 0, 5);
    deploy("n1", SagaVersionsTest::startsSecond);
    place("n1", 5, 40);
    deploy("n1", SagaVersionsTest::onlyFirst);
    assertThat(versions())
        .containsExactly(
            new ShardSurvey.Version(1, 5, 0, true), new ShardSurvey.Version(2, 35, 35, false));
    assertThat(gauges("troupe.sagas.unfinished"))
        .containsExactly("[order, 1] 5.0", "[order, 2] 35.0");
    assertThat(gauges("troupe.sagas.stranded"))
        .containsExactly("[order, 1] 0.0", "[order, 2] 35.0");
    deploy("n1", SagaVersionsTest::knowsSecond);

    assertThat(approve("n1", 0, 40)).allMatch(it -> it.status() == SagaStatus.COMPLETED);
    assertThat(versions())
        .containsExactly(
            new ShardSurvey.Version(1, 0, 0, true), new ShardSurvey.Version(2, 0, 0, true));
  }

  @ParameterizedTest(name = "feature level {0}")
  @ValueSource(ints = {3, 5}) // pages and rows
  void storedSagasOfARemovedVersionAreDeadLetters(int level) {
    start(1, SagaVersionsTest::onlyFirst, Shop.LEVEL + level);
    place("n1", 0, 120);
    deploy("n1", SagaVersionsTest::startsSecond);
    place("n1", 120, 700);
    deploy("n1", it -> it.sagas(flow(2, true)));

    assertThat(deadLetters())
        .hasSize(120)
        .doesNotHaveDuplicates()
        .allMatch(it -> it.toString().contains("version 1 of its definition is missing"));
    assertThat(gauges("troupe.dead.letters")).contains("[saga, order] 120.0");
    var query = new ShardSurvey.Query(ShardSurvey.Condition.FAILING, Optional.empty(), 10);
    var operator = Handles.<SagaOperator>all(systems.get("n1"), SagaOperator.class).get("order");
    var survey = call("n1", any -> operator.survey(query));
    assertThat(survey.failing()).isEqualTo(120);
    assertThat(survey.page().sagas()).hasSize(10).allMatch(it -> it.version() == 1);

    assertThatThrownBy(() -> call("n1", it -> it.deadLetterQueue().retry("o0")))
        .hasMessageContaining("needs version 1");
    boolean isDropped = call("n1", it -> it.deadLetterQueue().drop("o0"));
    assertThat(isDropped).isTrue();
    approve("n1", 1, 10);
    assertThat(deadLetters()).hasSize(119);
    assertThat(gauges("troupe.dead.letters")).contains("[saga, order] 119.0");

    deploy("n1", SagaVersionsTest::startsSecond);
    assertThat(deadLetters()).isEmpty();
    assertThat(approve("n1", 1, 120)).allMatch(it -> it.status() == SagaStatus.COMPLETED);
  }

  private List<?> deadLetters() {
    return call("n1", it -> it.deadLetterQueue().list(1_000));
  }

  @Test
  void buildThatContradictsARecordedVersionStartsNothing(@TempDir Path folder) {
    Path file = folder.resolve("types.txt");
    start(1, SagaVersionsTest::onlyFirst);
    Compatibility.check(systems.get("n1"), file);
    place("n1", 0, 3);
    deploy("n1", SagaVersionsTest::forgetsTheNumber);

    String reason = "its version 1 has the new step 'thank'";
    assertThat(sim.log()).anyMatch(it -> it.contains(reason));
    assertThatThrownBy(() -> place("n1", 3, 4))
        .hasCauseInstanceOf(UnavailableException.class)
        .hasMessageContaining(reason);
    assertThatThrownBy(() -> Compatibility.check(systems.get("n1"), file))
        .hasMessageContaining(reason);
    assertThat(versions()).containsExactly(new ShardSurvey.Version(1, 3, 3, false));
    deploy("n1", it -> it.sagas(flow(2, true), flow(1, true).build()));
    assertThat(versions()).contains(new ShardSurvey.Version(1, 3, 3, false));
    deploy("n1", it -> it.sagas(flow(2, true)));
    assertThatThrownBy(() -> Compatibility.check(systems.get("n1"), file))
        .hasMessageContaining("saga order: its version 1 is missing");
    deploy("n1", SagaVersionsTest::startsSecond);
    Compatibility.check(systems.get("n1"), file);
    place("n1", 3, 4);
    assertThat(approve("n1", 0, 4)).allMatch(it -> it.status() == SagaStatus.COMPLETED);
  }

  @Test
  void contradictedVersionBlocksNoOtherVersion() {
    start(1, SagaVersionsTest::onlyFirst);
    place("n1", 0, 1);
    deploy("n1", it -> it.sagas(flow(2, true), flow(1, true).build()));

    place("n1", 1, 2);
    assertThat(approve("n1", 0, 2))
        .map(Saga.Standing::status)
        .containsExactly(SagaStatus.RUNNING, SagaStatus.COMPLETED);
    assertThat(sim.log()).anyMatch(it -> it.contains("its version 1 has the new step 'thank'"));
  }

  @Test
  void versionMayChangeUntilASagaHasUsedIt() {
    start(1, SagaVersionsTest::forgetsTheNumber);
    deploy("n1", SagaVersionsTest::onlyFirst);

    place("n1", 0, 1);
    assertThat(approve("n1", 0, 1)).allMatch(it -> it.status() == SagaStatus.COMPLETED);
    deploy("n1", SagaVersionsTest::forgetsTheNumber);
    assertThatThrownBy(() -> place("n1", 1, 2)).hasMessageContaining("has the new step 'thank'");
  }

  @Test
  void ofTwoBuildsThatStartAnUnusedVersionAtOnceOnlyOneSucceeds() {
    start(3, SagaVersionsTest::onlyFirst);
    deploy("n3", SagaVersionsTest::forgetsTheNumber);
    assertThat(sim.log()).noneMatch(it -> it.contains("its version 1"));

    var starts = new TreeMap<String, CompletableFuture<?>>();
    for (String node : List.of("n2", "n3")) {
      sim.node(node)
          .call(
              "start",
              any -> starts.put(node, handles.get(node).start(node, 0).toCompletableFuture()));
    }
    sim.runFor(ofSeconds(5));

    assertThat(starts.values())
        .allMatch(CompletableFuture::isDone)
        .filteredOn(CompletableFuture::isCompletedExceptionally)
        .singleElement()
        .matches(it -> it.exceptionNow().getMessage().contains("its version 1"));
  }

  @Test
  void nodeThatHasStartedNothingLearnsOfAContradiction() {
    start(3, SagaVersionsTest::onlyFirst);
    deploy("n3", SagaVersionsTest::forgetsTheNumber);

    place("n3", 0, 1);
    sim.runFor(ofSeconds(10));
    assertThat(sim.log()).anyMatch(it -> it.contains("lacks the recorded step 'thank'"));
    assertThatThrownBy(() -> place("n1", 1, 2)).hasCauseInstanceOf(UnavailableException.class);
  }

  @Test
  void remoteStartRecordsAVersionThatOneNodeStartsEvenAfterTheCatalogHasMoved() {
    start(3, SagaVersionsTest::knowsSecond);
    deploy("n3", SagaVersionsTest::startsSecond);
    deploy("n1", SagaVersionsTest::knowsSecond);
    sim.addNode("n4", release(it -> it.remoteSagas("order", 2, Integer.class)), "");
    awaitCluster();

    place("n4", 0, 1);
    assertThat(approve("n4", 0, 1))
        .allMatch(it -> it.version() == 2 && it.status() == SagaStatus.COMPLETED);
    deploy("n3", it -> it.sagas(flow(2, false)));
    assertThatThrownBy(() -> place("n3", 1, 2)).hasMessageContaining("lacks the recorded step");
  }

  @Test
  void sagasOfARemovedNameAreReportedUntilItIsDeployedAgain() {
    start(3, transactions -> null);
    sim.runFor(ofMinutes(1));
    deploy("n3", SagaVersionsTest::startsSecond);
    place("n3", 0, 60);
    approve("n3", 0, 20);
    assertThat(inventory())
        .containsExactly(
            new Row("order", new ShardSurvey.Version(1, 0, 0, true)),
            new Row("order", new ShardSurvey.Version(2, 40, 0, true)));
    deploy("n3", transactions -> null);

    assertThat(inventory())
        .containsExactly(new Row("order", new ShardSurvey.Version(2, 40, 40, false)));
    sim.runFor(ofMinutes(2));
    assertThat(gauges("troupe.sagas.without.node")).containsExactly("[order, 2] 40.0");
    assertThat(sim.log()).anyMatch(it -> it.contains("No node runs the saga order, which has 40"));
    deploy("n2", SagaVersionsTest::startsSecond);
    assertThat(approve("n2", 20, 50)).allMatch(it -> it.status() == SagaStatus.COMPLETED);
    sim.runFor(ofMinutes(1));
    assertThat(gauges("troupe.sagas.without.node")).containsExactly("[order, 2] 0.0");
    deploy("n2", transactions -> null);
    assertThat(inventory())
        .containsExactly(new Row("order", new ShardSurvey.Version(2, 10, 10, false)));
  }

  private List<Row> inventory() {
    return call("n1", any -> Transactions.get(systems.get("n1")).inventory().report()).rows();
  }

  @Test
  void startAwaitsTheRecordsForItsOwnTimeout() {
    start(3, SagaVersionsTest::onlyFirst);
    sim.nodes().forEach(SimulatedNode::crash);
    sim.node("n1").restart();
    sim.runFor(ofSeconds(55));
    sim.after(ofSeconds(10), () -> List.of("n2", "n3").forEach(it -> sim.node(it).restart()));

    place("n1", 0, 1);
    assertThat(approve("n1", 0, 1)).allMatch(it -> it.status() == SagaStatus.COMPLETED);
  }

  @Test
  void nodeWithoutTheFlowOrAJournalStartsSignalsAndReadsSagas() {
    start(1, SagaVersionsTest::knowsSecond);
    sim.addNode(
        "n2",
        release(transactions -> transactions.remoteSagas("order", 1, Integer.class)),
        "pekko.persistence.journal.plugin = \"\"");
    awaitCluster();
    place("n2", 0, 5);

    assertThat(approve("n2", 0, 5)).allMatch(it -> it.status() == SagaStatus.COMPLETED);
    assertThatThrownBy(
            () ->
                call(
                    "n2",
                    any ->
                        Transactions.get(systems.get("n2"))
                            .remoteSagas("order", 2, Integer.class)
                            .start("new", 0)))
        .hasMessageContaining("deploy a node that starts its version 2");
  }
}

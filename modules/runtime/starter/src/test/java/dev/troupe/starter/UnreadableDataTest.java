package dev.troupe.starter;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the journal's status says while some nodes cannot read what others have written. */
@Tag("slow")
class UnreadableDataTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");
  private static final NewBlock SANCTIONS = new NewBlock(NewReason.SANCTIONS);

  enum OldReason {
    DEBT
  }

  enum NewReason {
    DEBT,
    SANCTIONS
  }

  record OldBlock(OldReason reason) {}

  record NewBlock(NewReason reason) {}

  record Pardon() implements RecordMachine.Command<NewBlock, Boolean> {
    @Override
    public RecordMachine.Result<NewBlock, Boolean> applyTo(NewBlock block) {
      return new RecordMachine.Result<>(new NewBlock(NewReason.DEBT), true);
    }
  }

  interface Old {
    record Pardon() implements RecordMachine.Command<OldBlock, Boolean> {
      @Override
      public RecordMachine.Result<OldBlock, Boolean> applyTo(OldBlock block) {
        return new RecordMachine.Result<>(block, true);
      }
    }
  }

  private final Set<String> upgraded = new TreeSet<>();
  private Simulation sim;

  @AfterEach
  void close() {
    sim.close();
  }

  @Test
  void unreadableStateStopsTheDeployAtItsFirstNodeUntilTheStateChanges() {
    upgraded.addAll(NODES);
    start(
        (system, type) -> {
          if (type == NewBlock.class) {
            machine(system);
          } else {
            Consensus.get(system)
                .stateMachine("block", new OldBlock(OldReason.DEBT), Old.Pardon.class);
          }
        });

    upgraded.remove("n2");
    restart("n2");
    assertLastingProblem("n2 cannot read the state of");

    Calls.await(sim, "n1", it -> machine(it).submit(new Pardon()));
    assertNothingIsReported();
  }

  @Test
  void flowThatChangesWithoutANewVersionStopsTheDeployAtItsFirstNode() {
    var handles = new ArrayList<Sagas<Integer>>();
    start(
        (system, type) -> {
          var flow = new SagaFlow<>("block", 1, Integer.class);
          flow.step(type == NewBlock.class ? "SANCTIONS" : "DEBT", it -> {}).asPivot();
          handles.add(Transactions.get(system).sagas(flow));
        });
    Calls.await(sim, "n1", it -> handles.getFirst().start("b1", 1));

    upgraded.add("n2");
    restart("n2");
    assertLastingProblem("n2 cannot read the sagas 'block'");

    upgraded.remove("n2");
    restart("n2");
    assertNothingIsReported();
  }

  @Test
  void watchedKeyThatOnlyOldNodesCannotReadDelaysNoDeployUnlessThatStalls() {
    start((system, type) -> CoordinationService.get(system).keys(type).watch("b/").run(system));
    upgrade("n1");
    Calls.await(
        sim, "n1", it -> CoordinationService.get(it).keys(NewBlock.class).put("b/1", SANCTIONS));
    upgrade("n2");
    assertThat(notices()).hasSize(2).allMatch(it -> it.contains("the watched key 'b/1'"));

    sim.runFor(ofMinutes(10));
    assertLastingProblem("n4 cannot read the watched key 'b/1'");
    upgrade("n3");

    Calls.await(sim, "n1", it -> CoordinationService.get(it).keys(String.class).delete("b/1"));
    assertNothingIsReported();
  }

  @Test
  void unreadableJobIsAProblemOnlyWhileNoWorkerTakesIt() {
    var done = new ArrayList<Long>();
    start((system, type) -> queue(system, type).handle(job -> done.add(job.jobId())));
    restart("n4");
    Calls.await(sim, "n1", it -> queue(it, NewBlock.class).enqueue(SANCTIONS));
    sim.runFor(ofSeconds(5));
    assertLastingProblem("cannot read a job of the queue 'blocks'");

    upgrade("n1");
    assertNothingIsReported();

    restart("n2"); // as in a rollback
    Calls.awaitCleanStatus(sim);
    for (int i = 0; i < 20; i++) {
      Calls.await(sim, "n1", it -> queue(it, NewBlock.class).enqueue(SANCTIONS));
      sim.runFor(ofSeconds(1));
      assertThat(problems()).isEmpty();
    }
    assertThat(done).hasSize(21);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void unreadableSagaIsAProblemUntilADeployLetsItContinue(boolean isService) {
    Map<String, Sagas<NewBlock>> sagas = new TreeMap<>();
    var definition = SagaDefinition.named("block", 1).pivot(Step.of("list", "add")).build();
    start(
        (system, type) -> {
          var transactions = Transactions.get(system);
          if (isService) {
            transactions.service(
                "list", type, (call, data) -> CompletableFuture.completedStage(Done.done()));
          } else {
            transactions
                .participant("list", type, Integer.class)
                .statePer(data -> "all", 0)
                .action("add", (count, data) -> count + 1)
                .start();
          }
          sagas.put(system.address().toString(), transactions.sagas(NewBlock.class, definition));
        });
    sim.runFor(ofMinutes(10));
    Calls.await(sim, "n1", it -> sagas.get(it.address().toString()).start("c1", SANCTIONS));
    sim.runFor(ofSeconds(5));
    assertLastingProblem("cannot read the data for 'add' of the sagas 'block'");

    NODES.forEach(this::upgrade);
    assertNothingIsReported();
  }

  @Test
  void keyOfAnotherTypeIsANoticeButANumberOutOfRangeIsAProblem() {
    start(
        (system, type) ->
            CoordinationService.get(system).keys(Integer.class).watch("b/").run(system));

    Calls.await(sim, "n1", it -> CoordinationService.get(it).keys(String.class).put("b/1", "text"));
    sim.runFor(ofSeconds(2));
    assertThat(notices())
        .hasSize(4)
        .allMatch(it -> it.contains("leaves out the watched key 'b/1'"));
    assertThat(problems()).isEmpty();

    Calls.await(sim, "n1", it -> CoordinationService.get(it).keys(Long.class).put("b/1", 1L << 40));
    restart("n4");
    sim.runFor(ofSeconds(10));
    assertThat(problems()).anyMatch(it -> it.contains("n4 cannot read the watched key 'b/1'"));
    assertThat(notices()).noneMatch(it -> it.contains("leaves out"));
  }

  private static RecordMachine<NewBlock> machine(ActorSystem<?> system) {
    return Consensus.get(system).stateMachine("block", SANCTIONS, Pardon.class);
  }

  private static <T> JobQueue<T> queue(ActorSystem<?> system, Class<T> type) {
    return CoordinationService.get(system).jobQueue("blocks", type);
  }

  private void start(BiConsumer<ActorSystem<?>, Class<?>> application) {
    sim =
        Simulation.seeded(1)
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
            .nodes(
                NODES.size(),
                node ->
                    Behaviors.setup(
                        context -> {
                          boolean isNew = upgraded.contains(node.id().name());
                          application.accept(
                              context.getSystem(), isNew ? NewBlock.class : OldBlock.class);
                          return Behaviors.empty();
                        }))
            .start();
    Calls.awaitCleanStatus(sim);
    sim.runFor(ofSeconds(5));
  }

  private void upgrade(String node) {
    upgraded.add(node);
    restart(node);
    Calls.awaitCleanStatus(sim);
  }

  private void restart(String node) {
    Calls.stop(sim, node);
    sim.node(node).restart();
    sim.eventually(Calls.TIMEOUT, "a cluster", sim.cluster()::isWhole);
  }

  private void assertLastingProblem(String text) {
    for (int i = 0; i < 200; i++) {
      assertThat(problems()).as("poll %d", i).isNotEmpty();
      sim.runFor(ofSeconds(1).dividedBy(4));
    }
    assertThat(problems()).anyMatch(it -> it.contains(text) && it.contains("SANCTIONS"));
    for (String node : NODES) {
      assertThat(Calls.await(sim, node, it -> JournalAdmin.get(it).readiness()).healthy()).isTrue();
    }
  }

  private void assertNothingIsReported() {
    sim.runFor(ofSeconds(20));
    assertThat(problems()).isEmpty();
    assertThat(notices()).isEmpty();
  }

  private List<String> problems() {
    return Calls.await(sim, "n1", it -> JournalAdmin.get(it).status()).problems();
  }

  private List<String> notices() {
    return Calls.await(sim, "n1", it -> JournalAdmin.get(it).notices());
  }
}

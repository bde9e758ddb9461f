package dev.troupe.consensus.extension;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.RecordMachine.Command;
import dev.troupe.consensus.extension.RecordMachine.Query;
import dev.troupe.consensus.extension.RecordMachine.Result;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConsensusTest {

  record Note(int number, String remark) {}

  record Notes(List<Note> all) {}

  record Append(Note note) implements Command<Notes, Integer> {
    @Override
    public Result<Notes, Integer> applyTo(Notes notes) {
      var more = Stream.concat(notes.all().stream(), Stream.of(note)).toList();
      return new Result<>(new Notes(more), 100 / note.number());
    }
  }

  record All() implements Query<Notes, List<Note>> {
    @Override
    public List<Note> answer(Notes notes) {
      return notes.all();
    }
  }

  record Endless() implements Query<Notes, Integer> {
    @Override
    public Integer answer(Notes notes) {
      throw new StackOverflowError();
    }
  }

  record Unlisted() implements Query<Notes, Integer> {
    @Override
    public Integer answer(Notes notes) {
      return 0;
    }
  }

  /** The lease of each node on which the leader's actor runs. */
  private final Map<String, LeaderLease> running = new TreeMap<>();

  private final List<Long> tokens = new ArrayList<>();

  private static SimulationBuilder cluster(
      long seed, int size, BiConsumer<String, Consensus> start) {
    return Simulation.seeded(seed)
        .config("troupe.voters = [n1, n2, n3], troupe.replicated-log.snapshot-every-entries = 10")
        .nodes(
            size,
            node ->
                Behaviors.setup(
                    context -> {
                      start.accept(node.id().name(), Consensus.get(context.getSystem()));
                      return Behaviors.empty();
                    }));
  }

  private static RecordMachine<Notes> notes(Consensus consensus) {
    return consensus.stateMachine(
        "notes", new Notes(List.of()), Append.class, All.class, Endless.class);
  }

  private void lead(String node, Consensus consensus) {
    consensus.runOnLeader("job", lease -> work(node, lease));
  }

  private Behavior<Void> work(String node, LeaderLease lease) {
    running.put(node, lease);
    tokens.add(lease.token());
    return Behaviors.receive(Void.class)
        .onSignal(
            PostStop.class,
            stop -> {
              running.remove(node);
              return Behaviors.same();
            })
        .build();
  }

  /** Returns the call's value or its exception. */
  private static Object await(
      Simulation sim, String node, Function<Consensus, CompletionStage<?>> call) {
    var outcome = new CompletableFuture<Object>();
    sim.node(node)
        .call(
            "request",
            system ->
                Stages.call(() -> call.apply(Consensus.get(system)))
                    .handle((value, e) -> outcome.complete(e == null ? value : e)));
    sim.eventually(ofSeconds(20), "the call completes", outcome::isDone);
    return outcome.join();
  }

  @Tag("slow")
  @SimulationTest(seeds = 2, mustReach = "crash")
  void oneLeaderWorksAndAcknowledgedCommandsApplyOnceUnderFaults(long seed) {
    running.clear();
    tokens.clear();
    var acknowledged = new ArrayList<Note>();
    try (var sim =
        cluster(
                seed,
                4,
                (node, it) -> {
                  lead(node, it);
                  notes(it);
                })
            .start()) {
      sim.always(
          "one leader", () -> running.values().stream().filter(LeaderLease::isValid).count() <= 1);
      sim.runFor(ofSeconds(2));
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.PAUSE, Fault.PARTITION)
              .every(ofSeconds(2))
              .lasting(ofSeconds(2))
              .until(ofSeconds(20)));
      for (int number = 1; number <= 40; number++) {
        var note = new Note(number, null);
        sim.node("n" + (1 + number % 4))
            .call(
                "append",
                system ->
                    notes(Consensus.get(system))
                        .submit(new Append(note))
                        .thenRun(() -> acknowledged.add(note)));
        sim.runFor(ofMillis(500));
      }
      sim.runUntilFaultsEnd().runFor(ofSeconds(5));
      var stored = await(sim, "n4", it -> notes(it).query(new All()));
      assertThat(acknowledged).hasSizeGreaterThan(10);
      assertThat(List.<Object>copyOf((List<?>) stored))
          .containsAll(acknowledged)
          .doesNotHaveDuplicates();
      assertThat(running.values()).anyMatch(LeaderLease::isValid);
      assertThat(running).doesNotContainKey("n4");
      assertThat(tokens).isSorted();
    }
  }

  @Test
  void partitionedLeaderStopsBeforeItsSuccessorStartsAndShutdownTransfersLeadership() {
    try (var sim = cluster(1, 3, this::lead).start()) {
      sim.always("one actor runs", () -> running.size() <= 1);
      sim.eventually(ofSeconds(5), "one leads", () -> !running.isEmpty());
      var first = sim.node(running.keySet().iterator().next()).id();
      var others = sim.nodes().stream().map(it -> it.id()).filter(it -> !it.equals(first)).toList();
      sim.network().partition(List.of(first), others);
      sim.eventually(ofSeconds(5), "another leads", () -> tokens.size() == 2);
      sim.network().healAll();
      sim.runFor(ofSeconds(2));
      sim.node(running.keySet().iterator().next()).stop();
      sim.eventually(ofMillis(250), "before any election timeout", () -> tokens.size() == 3);
      assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }
  }

  @Test
  void failedWorkIsRestartedAndFinishedWorkIsNot() {
    Function<LeaderLease, Behavior<?>> failsTwice =
        lease -> {
          tokens.add(lease.token());
          if (tokens.size() < 3) {
            throw new ArithmeticException("a defect of the application");
          }
          return Behaviors.stopped();
        };
    var single = cluster(1, 1, (node, it) -> it.runOnLeader("job", failsTwice));
    try (var sim =
        single.config("troupe.voters = [n1]").allowFailure(ArithmeticException.class).start()) {
      sim.runFor(ofSeconds(10));
      assertThat(tokens).hasSize(3);
      assertThat(sim.node("n1").isUp()).isTrue();
    }
  }

  @Test
  void failuresAreExceptionsThatNameTheirCause() {
    var twoOfThree = cluster(1, 3, (node, it) -> {});
    try (var sim = twoOfThree.start()) {
      sim.node("n2").call("start", system -> notes(Consensus.get(system)));
      assertThat((Throwable) await(sim, "n1", it -> notes(it).submit(new Append(new Note(1, "")))))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("no quorum: waiting for n3. The first start of a group needs all");
      assertThat((Throwable) await(sim, "n3", it -> notes(it).submit(new Append(new Note(0, "")))))
          .isInstanceOf(RejectedException.class)
          .hasMessageContaining("/ by zero");
      assertThat((Throwable) await(sim, "n1", it -> notes(it).query(new Unlisted())))
          .isInstanceOf(RejectedException.class)
          .hasMessageContaining("unknown request 'Unlisted'");
      assertThat(await(sim, "n1", it -> notes(it).submit(null)))
          .isInstanceOf(RejectedException.class);
      assertThat(await(sim, "n2", it -> notes(it).query(new All()))).isEqualTo(List.of());
      for (String taken : List.of("notes", "coordination")) {
        assertThat(
                (Throwable)
                    await(sim, "n1", it -> it.stateMachine(taken, new Note(1, "")).query(null)))
            .hasMessageContaining("'" + taken + "' is in use");
      }
      sim.node("n2").crash();
      sim.node("n3").crash();
      assertThat((Throwable) await(sim, "n1", it -> notes(it).query(new All())))
          .isInstanceOf(UnavailableException.class)
          .hasMessage("group 'notes': no quorum: waiting for n2, n3");
    }
  }

  @SimulationTest(seeds = 2)
  void requestsMoveOnFromACrashedVoterLongBeforeTheirTimeout(long seed) {
    try (var sim = cluster(seed, 4, (node, it) -> notes(it)).start()) {
      var stored = new ArrayList<Note>();
      for (String crashed : List.of("n1", "n2", "n3")) {
        sim.runFor(ofSeconds(2)).node(crashed).crash();
        var crashedAt = sim.time();
        var clients = new ArrayList<>(List.of("n1", "n2", "n3", "n4", "n4", "n4", "n4"));
        clients.remove(crashed);
        Collections.rotate(clients, (int) (seed % 2) * 3);
        for (String node : clients) {
          var note = new Note(stored.size() + 1, node);
          stored.add(note);
          await(sim, node, it -> notes(it).submit(new Append(note)));
          assertThat(await(sim, node, it -> notes(it).query(new All()))).isEqualTo(stored);
        }
        assertThat(sim.time().minus(crashedAt)).isLessThan(ofSeconds(3));
        sim.node(crashed).restart();
      }
    }
  }

  @Test
  void queryThatOverflowsTheStackStopsNoNode() {
    try (var sim = cluster(1, 3, (node, it) -> notes(it)).start()) {
      assertThat(await(sim, "n1", it -> notes(it).query(new Endless())))
          .isInstanceOf(RejectedException.class);
      assertThat(await(sim, "n1", it -> notes(it).query(new All()))).isEqualTo(List.of());
    }
  }

  @Test
  void voterThatNeverCallsRunOnLeaderIsNamedInTheLog() {
    try (var sim = cluster(1, 3, (node, it) -> {}).start()) {
      for (String node : List.of("n1", "n2")) {
        sim.node(node).call("start", system -> lead(node, Consensus.get(system)));
      }
      assertThat(sim.runFor(ofSeconds(5)).log())
          .anyMatch(line -> line.matches(".* n1 .*Group job cannot start.*waiting for n3.*"));
    }
  }
}

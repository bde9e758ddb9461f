package dev.troupe.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.GroupHealth;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.consensus.state.Seat.AwaitFree;
import dev.troupe.consensus.state.Seat.Find;
import dev.troupe.consensus.state.Seat.Found;
import dev.troupe.consensus.state.Seat.Free;
import dev.troupe.consensus.state.Seat.Reserve;
import dev.troupe.consensus.state.Seat.Reserved;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application's replicated state on simulated nodes: exactly-once changes, expiries and waiting
 * queries.
 */
@Tag("sweep")
class StateGroupTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** A request to a node's guardian. */
  private record Question<R>(Ask<R> ask, List<Outcome<R>> answers) {}

  private static SimulationBuilder group(long seed) {
    return Simulation.seeded(seed)
        .config("troupe.replicated-log { voters = [n1, n2, n3], snapshot-every-entries = 20 }")
        .nodes(4, StateGroupTest::guardian);
  }

  /** The fourth node has no member. */
  private static Behavior<Question<?>> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var config = context.getSystem().settings().config();
          boolean hasMember = !node.id().name().equals("n4");
          var group =
              Seats.GROUP.create(node, ReplicatedLogSettings.from(config, "seats"), hasMember);
          var silent = SupervisorStrategy.stop().withLoggingEnabled(false);
          var client = context.spawn(Behaviors.supervise(group).onFailure(silent), "seats");
          context.watch(client);
          return Behaviors.receive(
              (self, question) -> ask(self, client, question),
              (self, signal) -> {
                if (signal instanceof ChildFailed failed) {
                  node.trace().emit("ended", "why", failed.cause().getCause().getMessage());
                }
                return Behaviors.stopped();
              });
        });
  }

  private static <R> Behavior<Question<?>> ask(
      ActorContext<?> context, ActorRef<StateClient.Message> client, Question<R> question) {
    ActorRef<Outcome<R>> answers =
        context.spawnAnonymous(
            Behaviors.receiveMessage(
                outcome -> {
                  question.answers().add(outcome);
                  return Behaviors.stopped();
                }));
    client.tell(new StateClient.Asked<>(question.ask(), TIMEOUT, answers));
    return Behaviors.same();
  }

  private static <R> List<Outcome<R>> ask(Simulation sim, String node, Ask<R> ask) {
    var answers = new ArrayList<Outcome<R>>();
    sim.node(node).tell(new Question<>(ask, answers));
    return answers;
  }

  private static <R> R answer(Simulation sim, String node, Ask<R> ask) {
    var answers = ask(sim, node, ask);
    sim.eventually(Duration.ofSeconds(30), ask + " is answered", () -> !answers.isEmpty());
    assertThat(answers.getFirst()).isInstanceOf(Answered.class);
    return ((Answered<R>) answers.getFirst()).reply();
  }

  @Test
  void nodeWithoutAMemberSendsRequests() {
    try (var sim = group(1).start()) {
      assertThat(answer(sim, "n4", new Reserve("1a", "r1", 60_000)).until()).isPositive();
      assertThat(answer(sim, "n2", new Reserve("1a", "r2", 60_000))).isEqualTo(new Reserved(0));
      assertThat(answer(sim, "n4", new Find("1a"))).isEqualTo(new Found(Optional.of("r1")));
    }
  }

  @Test
  void waitingQueryIsAnsweredAtTheExpiry() {
    try (var sim = group(2).start()) {
      answer(sim, "n1", new Reserve("1a", "r1", 2_000));
      var here = ask(sim, "n2", new AwaitFree("1a", 1));
      var there = ask(sim, "n4", new AwaitFree("1a", 1));
      sim.runFor(Duration.ofMillis(1_500));
      assertThat(here).isEmpty();
      sim.runFor(Duration.ofSeconds(1));
      assertThat(here).containsExactly(new Answered<>(new Free(1)));
      assertThat(there).containsExactly(new Answered<>(new Free(1)));
    }
  }

  /** A change that cannot have been applied is never reported as unknown. */
  @Test
  void changeWithoutALeaderIsNotDone() {
    try (var sim = group(3).start()) {
      answer(sim, "n1", new Reserve("1a", "r1", 60_000));
      sim.node("n2").crash();
      sim.node("n3").crash();
      sim.runFor(Duration.ofSeconds(5));
      var reserved = ask(sim, "n1", new Reserve("1b", "r2", 60_000));
      var asStranger = ask(sim, "n4", new Reserve("1c", "r3", 60_000));
      sim.runFor(TIMEOUT);
      assertThat(reserved)
          .containsExactly(new NotDone<>("no leader is known (group seats is waiting for n2, n3)"));
      assertThat(asStranger).hasOnlyElementsOfType(NotDone.class).hasSize(1);
    }
  }

  /** The leader has appended the change, and it is unknown whether the followers have. */
  @Test
  void changeThatMayBeInALogIsNeverReportedAsNotDone() {
    try (var sim = group(6).start()) {
      for (String node : List.of("n1", "n2", "n3")) {
        answer(sim, node, new Reserve(node, "r-" + node, 60_000)); // each has its session
      }
      String leader =
          sim.events().stream()
              .filter(it -> it.what().equals("leader-elected"))
              .reduce((first, second) -> second)
              .orElseThrow()
              .node();
      Stream.of("n1", "n2", "n3")
          .filter(node -> !node.equals(leader))
          .forEach(node -> sim.node(node).crash());
      var reserved = ask(sim, leader, new Reserve("1a", "r1", 60_000));
      sim.runFor(TIMEOUT.plusSeconds(1));
      assertThat(reserved).hasOnlyElementsOfType(Unknown.class).hasSize(1);
    }
  }

  @Test
  void eachMemberTracesAppliedStepsWithTheirIndex() {
    try (var sim = group(4).start()) {
      answer(sim, "n1", new Reserve("1a", "r1", 60_000));
      sim.runFor(Duration.ofSeconds(1));
      var told = sim.events().stream().filter(it -> it.what().equals("seat-reserved")).toList();
      assertThat(told).extracting(TraceEvent::node).containsExactlyInAnyOrder("n1", "n2", "n3");
      assertThat(told.getFirst().details())
          .containsEntry("seat", "1a")
          .containsEntry("machine", "seats");
      assertThat(told.stream().map(it -> it.number("index")).distinct()).hasSize(1);
    }
  }

  @Test
  void failureOfAMemberReachesItsParentWithTheCause() {
    try (var sim = group(5).allowFailure(IllegalStateException.class).start()) {
      ask(sim, "n1", new Reserve("", "r1", 60_000));
      sim.eventually(
          Duration.ofSeconds(10),
          "its node is told why",
          () ->
              sim.events().stream().anyMatch(it -> it.text("why").equals("a seat without a name")));
    }
  }

  /**
   * A client that counts from sending its request never sees an early expiry, whatever the
   * elections and pauses.
   */
  @SimulationTest(seeds = 25, mustReach = "crash")
  void nothingExpiresEarly(long seed) {
    long millis = 3_000;
    try (var sim = group(seed).start()) {
      answer(sim, "n4", new Find("any")); // the group is founded
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.PAUSE)
              .every(Duration.ofSeconds(2))
              .lasting(Duration.ofSeconds(2))
              .until(Duration.ofSeconds(20)));
      for (int i = 0; i < 8; i++) {
        String seat = "seat" + i;
        Duration asked = sim.time();
        var reserved = ask(sim, "n4", new Reserve(seat, "r" + i, millis));
        sim.runFor(Duration.ofSeconds(1));
        var free = ask(sim, "n4", new AwaitFree(seat, i + 1));
        sim.runUntil(Duration.ofSeconds(40), () -> !free.isEmpty());
        if (free.isEmpty() || reserved.isEmpty()) {
          continue; // who asked crashed
        }
        if (free.getFirst() instanceof Answered && reserved.getFirst() instanceof Answered) {
          assertThat(sim.time().minus(asked)).isGreaterThanOrEqualTo(Duration.ofMillis(millis));
        }
      }
      GroupHealth.await(sim, "seats");
    }
  }

  /** The client retries a change that has no reply, and the group applies it once. */
  @Tag("slow")
  @SimulationTest(seeds = 25, mustReach = "crash")
  void eachChangeIsAppliedOnce(long seed) {
    var asked = new TreeMap<String, List<Outcome<Reserved>>>();
    try (var sim = group(seed).start()) {
      answer(sim, "n4", new Find("any")); // the group is founded
      sim.nemesis(
          Nemesis.chaos()
              .every(Duration.ofSeconds(2))
              .lasting(Duration.ofSeconds(2))
              .until(Duration.ofSeconds(15)));
      for (int i = 0; i < 60; i++) {
        String request = "r" + i;
        asked.put(request, ask(sim, "n4", new Reserve("s" + i, request, 3_600_000)));
        sim.runFor(Duration.ofMillis(250));
      }
      sim.runFor(TIMEOUT);
      asked.values().removeIf(List::isEmpty); // who asked crashed
      assertThat(asked).hasSizeGreaterThan(5);
      for (var one : asked.entrySet()) {
        String seat = "s" + one.getKey().substring(1);
        boolean done = answer(sim, "n4", new Find(seat)).request().isPresent();
        switch (one.getValue().getFirst()) {
          case Answered<Reserved>(Reserved reserved) -> {
            assertThat(reserved.until()).as(one.getKey()).isPositive(); // a second time it is 0
            assertThat(done).as(one.getKey()).isTrue();
          }
          case Unknown<Reserved> unknown -> {
            // nobody can tell
          }
          default -> assertThat(done).as(one.getKey()).isFalse();
        }
      }
      GroupHealth.await(sim, "seats");
    }
  }
}

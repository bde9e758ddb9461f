package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.assertFails;
import static dev.troupe.coordination.extension.Nodes.await;
import static dev.troupe.coordination.extension.Nodes.call;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WithLockTest {

  private final List<HeldLock> working = new ArrayList<>();
  private final List<Long> tokens = new ArrayList<>();
  private final CompletableFuture<String> work = new CompletableFuture<>();

  /** Acquires the lock, works for 300 ms and starts again, whatever the outcome. */
  private void contend(ActorSystem<?> system) {
    CoordinationService.get(system)
        .withLock(
            "file",
            ofSeconds(5),
            lock -> {
              working.add(lock);
              tokens.add(lock.token());
              return Patterns.after(
                  ofMillis(300), system, () -> completedFuture(working.remove(lock)));
            })
        .whenComplete((value, failure) -> contend(system));
  }

  @SimulationTest(seeds = 2, mustReach = "crash")
  void atMostOneOfTwoCallersOnEachNodeWorks(long seed) {
    working.clear();
    tokens.clear();
    var world =
        Simulation.seeded(seed)
            .config(Nodes.SETTINGS)
            .nodes(
                4,
                node ->
                    Behaviors.setup(
                        context -> {
                          contend(context.getSystem());
                          contend(context.getSystem());
                          return Behaviors.empty();
                        }));
    try (var sim = world.start()) {
      sim.always("one works", () -> working.stream().filter(HeldLock::isValid).count() <= 1);
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.PAUSE, Fault.PARTITION, Fault.CLOCK_JUMP)
              .every(ofSeconds(3))
              .lasting(ofSeconds(4))
              .until(ofSeconds(25)));
      sim.runUntilFaultsEnd();
      int before = tokens.size();
      sim.eventually(ofSeconds(20), "the lock keeps moving", () -> tokens.size() > before + 8);
    }
    assertThat(tokens).isSorted().doesNotHaveDuplicates();
  }

  private CompletionStage<String> hold(CoordinationService service) {
    return service.withLock(
        "file",
        ofSeconds(10),
        lock -> {
          working.add(lock);
          return work;
        });
  }

  private static CompletionStage<Long> token(CoordinationService service, int seconds) {
    return service.withLock("file", ofSeconds(seconds), lock -> completedFuture(lock.token()));
  }

  private static boolean isLost(HeldLock lock) {
    return lock.lost().toCompletableFuture().isDone();
  }

  @Test
  void secondCallerOnTheNodeTimesOutAndFailedWorkReleasesTheLock() {
    try (var sim = Nodes.of(1, 3).start()) {
      var first = call(sim, "n1", this::hold);
      sim.eventually(ofSeconds(5), "it holds the lock", () -> !working.isEmpty());
      assertFails(
          await(sim, "n1", it -> token(it, 1)),
          UnavailableException.class,
          "lock 'file': not acquired within 1000 ms; held by n1");
      sim.node("n1")
          .call("fail", system -> work.completeExceptionally(new ArithmeticException("mine")));
      assertFails(
          await(
              sim,
              "n2",
              it ->
                  it.withLock(
                      "file",
                      ofSeconds(1),
                      lock -> {
                        throw new AssertionError("thrown");
                      })),
          AssertionError.class,
          "thrown");
      assertFails(first.getNow(null), ArithmeticException.class, "mine");
      assertThat(await(sim, "n3", it -> token(it, 1))).isInstanceOf(Long.class);
      assertThat(working).noneMatch(HeldLock::isValid).noneMatch(WithLockTest::isLost);
    }
  }

  @Test
  void partitionedHolderLearnsOfTheLossBeforeTheNextHolderStarts() {
    try (var sim = Nodes.of(1, 3).start()) {
      var first = call(sim, "n1", this::hold);
      sim.eventually(ofSeconds(5), "it holds the lock", () -> !working.isEmpty());
      sim.network()
          .partition(List.of(new NodeId("n1")), Stream.of("n2", "n3").map(NodeId::new).toList());
      assertThat(
              await(
                  sim,
                  "n2",
                  it ->
                      it.withLock(
                          "file",
                          ofSeconds(10),
                          lock -> completedFuture(isLost(working.getFirst())))))
          .isEqualTo(true);
      sim.node("n1").call("finish", system -> work.complete("done"));
      assertFails(
          await(sim, "n1", it -> token(it, 1)),
          UnavailableException.class,
          "no quorum: waiting for n2, n3");
      assertFails(first.getNow(null), OutcomeUnknownException.class, "expired during the work");
    }
  }

  @Test
  void shutdownWaitsForTheWorkAndThenReleasesTheLock() {
    try (var sim = Nodes.of(1, 4).start()) {
      var first = call(sim, "n4", this::hold);
      sim.eventually(ofSeconds(5), "it holds the lock", () -> !working.isEmpty());
      var waiting = call(sim, "n4", it -> token(it, 10));
      sim.runFor(ofMillis(100));
      var next = call(sim, "n2", it -> token(it, 10));
      sim.node("n4").stop();
      sim.runFor(ofSeconds(2));
      assertThat(isLost(working.getFirst())).isTrue();
      assertThat(next).isNotDone();
      assertFails(waiting.getNow(null), UnavailableException.class, "shutting down");
      sim.node("n4").call("finish", system -> work.complete("done"));
      sim.eventually(ofMillis(500), "the lock moves long before its TTL", next::isDone);
      assertThat(next.join()).isInstanceOf(Long.class);
      assertThat(first).isCompletedWithValue("done");
    }
  }

  @SimulationTest(seeds = 2)
  void shutdownStopsTheActorAndMovesItBeforeTheTtl(long seed) {
    var holders = new ArrayList<String>();
    try (var sim = Nodes.of(seed, 3).start()) {
      for (var node : sim.nodes()) {
        node.call(
            "campaign",
            system ->
                CoordinationService.get(system)
                    .runWhileLocked(
                        "job",
                        held -> {
                          holders.add(node.id().name());
                          return Behaviors.empty();
                        }));
      }
      sim.runFor(ofSeconds(3));
      assertThat(holders).hasSize(1);
      sim.node(holders.getFirst()).stop();
      sim.eventually(ofMillis(500), "another node runs it", () -> holders.size() == 2);
    }
  }

  @Test
  void zeroTimeoutTakesOnlyAFreeLock() {
    try (var sim = Nodes.of(1, 3).start()) {
      assertThat(await(sim, "n2", it -> token(it, 0).thenCompose(first -> token(it, 0))))
          .isInstanceOf(Long.class);
      call(sim, "n1", this::hold);
      sim.eventually(ofSeconds(5), "it holds the lock", () -> !working.isEmpty());

      var attempt = call(sim, "n2", it -> token(it, 0));
      sim.eventually(ofMillis(100), "the attempt ends", attempt::isDone);
      assertFails(attempt.join(), UnavailableException.class, "held by n1");
    }
  }

  @Test
  void cancellingWithdrawsAWaiterButDoesNotReleaseTheLockOfRunningWork() {
    var calls = new ArrayList<CompletableFuture<String>>();
    try (var sim = Nodes.of(1, 3).start()) {
      for (int i = 0; i < 2; i++) {
        await(sim, "n1", it -> completedFuture(calls.add(hold(it).toCompletableFuture())));
      }
      sim.runFor(ofSeconds(3));
      sim.node("n1").call("cancel", system -> calls.forEach(it -> it.cancel(false)));
      assertFails(await(sim, "n2", it -> token(it, 1)), UnavailableException.class, "held by n1");

      sim.node("n1").call("finish", system -> work.complete("done"));
      assertThat(await(sim, "n2", it -> token(it, 1))).isInstanceOf(Long.class);
      assertThat(working).hasSize(1);
    }
  }

  @Test
  void workThatStartedIsNeverReportedAsUnavailable() {
    work.completeExceptionally(new UnavailableException("no quorum"));
    try (var sim = Nodes.of(1, 3).start()) {
      assertFails(await(sim, "n1", this::hold), OutcomeUnknownException.class, "no quorum");
      assertFails(
          await(sim, "n1", it -> it.rateLimiter("bank", 10).call(() -> work)),
          OutcomeUnknownException.class,
          "no quorum");
    }
  }
}

package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.await;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** What holds for every stage of the extension: timeouts, exceptions and cancellation. */
class StagesTest {
  private final List<String> ran = new ArrayList<>();

  private List<Function<CoordinationService, CompletionStage<?>>> calls(String name) {
    return List.of(
        it -> it.keys(String.class).get(name),
        it -> it.keys(String.class).put(name, "v"),
        it -> it.keys(String.class).delete(name),
        it -> it.keys(String.class).update(name, old -> "v"),
        it ->
            it.keys(String.class)
                .compareAndSet(new KeyValues.Versioned<>(name, Optional.empty(), 0), "v"),
        it -> it.jobQueue(name, String.class).enqueue("job"),
        it -> it.jobQueue(name, String.class).enqueue("key", "job"),
        it -> it.jobQueue(name, String.class).deadLetterQueue().list(1),
        it -> it.jobQueue(name, String.class).deadLetterQueue().retry("1"),
        it -> it.jobQueue(name, String.class).deadLetterQueue().retryAll(),
        it -> it.jobQueue(name, String.class).deadLetterQueue().drop("1"),
        it -> it.ask(new Job.Enqueue(name, "job", 5, 0, 1)),
        it -> it.withLock(name, ofSeconds(5), lock -> completedStage(ran.add("locked"))),
        it -> it.rateLimiter(name, 10).call(() -> completedStage(ran.add("limited"))));
  }

  @Test
  void everyStageTimesOutWithoutAQuorum() {
    try (var sim = Nodes.of(1, 3).start()) {
      sim.runFor(ofSeconds(2));
      List.of("n2", "n3").forEach(it -> sim.node(it).crash());
      var outcomes = calls("a").stream().map(it -> Nodes.call(sim, "n1", it)).toList();
      sim.runFor(ofSeconds(11));

      assertThat(outcomes)
          .allSatisfy(
              it ->
                  assertThat(it.getNow(null))
                      .isInstanceOfAny(UnavailableException.class, OutcomeUnknownException.class));
    }
  }

  @Test
  void invalidRequestsFailOnlyTheirStageAndAreNoBusinessRefusal() {
    var calls = new ArrayList<>(calls("\uD800"));
    calls.add(it -> it.ask(null));
    calls.add(it -> it.keys(String.class).get(null));
    calls.add(it -> it.keys(String.class).put(null, "v"));
    calls.add(it -> it.jobQueue("q", String.class).enqueue(null, "job"));
    calls.add(
        it -> it.jobQueue("q", String.class).withDelay(ofSeconds(Long.MAX_VALUE)).enqueue("job"));
    calls.add(it -> it.withLock("l", ofSeconds(-1), lock -> completedStage(0)));
    try (var sim = Nodes.of(1, 3).start()) {
      assertThat(calls.stream().map(it -> await(sim, "n1", it)))
          .allMatch(it -> it instanceof TroupeException e && !RetryPolicy.isFinal(e));
    }
  }

  @Test
  void callsThatAreCancelledBeforeTheFirstElectionHaveNoEffect() {
    try (var sim = Nodes.of(1, 3).start()) {
      var stages =
          calls("a").stream()
              .map(
                  call ->
                      (CompletionStage<?>) await(sim, "n1", it -> completedStage(call.apply(it))))
              .toList();
      sim.node("n1")
          .call("cancel", system -> stages.forEach(it -> it.toCompletableFuture().cancel(false)));
      sim.runFor(ofSeconds(5));

      assertThat(stages).allSatisfy(it -> assertThat(it).isCancelled());
      assertThat(ran).isEmpty();
      assertThat(await(sim, "n1", it -> it.jobQueue("a", String.class).enqueue("first")))
          .isEqualTo(1L);
      assertThat(
              await(
                  sim,
                  "n1",
                  it ->
                      it.keys(String.class)
                          .put("b", "first")
                          .thenCompose(done -> it.keys(String.class).get("b"))
                          .thenApply(KeyValues.Versioned::revision)))
          .isEqualTo(1L);
    }
  }

  @Test
  void leaderAndLockHolderAreNotifiedOfTheirLoss() {
    var owners = new ArrayList<Ownership>();
    Function<Ownership, Behavior<?>> work =
        it -> {
          owners.add(it);
          return Behaviors.empty();
        };
    try (var sim = Nodes.of(1, 3).start()) {
      sim.nodes()
          .forEach(
              node ->
                  node.call(
                      "start",
                      system -> {
                        Consensus.get(system).runOnLeader("job", work::apply);
                        CoordinationService.get(system).runWhileLocked("lock", work::apply);
                      }));
      sim.runFor(ofSeconds(4));
      assertThat(owners)
          .hasSize(2)
          .allMatch(Ownership::isValid)
          .allSatisfy(it -> assertThat(it.lost()).isNotDone());

      var ids = Stream.of("n1", "n2", "n3").map(NodeId::new).toList();
      List.of(1, 2).forEach(at -> sim.network().partition(ids.subList(0, at), ids.subList(at, 3)));
      sim.runFor(ofSeconds(4));
      assertThat(owners)
          .noneMatch(Ownership::isValid)
          .allSatisfy(it -> assertThat(it.lost()).isCompleted());
    }
  }
}

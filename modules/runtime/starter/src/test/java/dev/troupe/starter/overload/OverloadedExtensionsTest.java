package dev.troupe.starter.overload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.SimulatedNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Jobs, keys, state machines and the store, with more calls than they can answer. */
@Tag("slow")
@Tag("sweep")
class OverloadedExtensionsTest {

  @ParameterizedTest
  @EnumSource
  void tenfoldLoadIsAnsweredAtCapacityAndLeavesNoBacklog(Workload workload) {
    try (var cluster = new SlowCluster(workload)) {
      int capacity = cluster.capacity();
      // What was queued before the overload was recognized takes two timeouts to go.
      int atOnset = cluster.offer(10 * capacity, 22);
      cluster.failures.clear();

      int later = cluster.offer(10 * capacity, 4);

      assertThat((22 * atOnset + 38 * later) / 60)
          .as("projected over a minute")
          .isGreaterThan(capacity * 8 / 10);
      assertThat(later).isGreaterThan(capacity * 8 / 10);
      assertThat(cluster.failures).containsOnlyKeys("UnavailableException");
      assertThat(cluster.drain()).isLessThan(ofSeconds(4));

      cluster.failures.clear();
      cluster.burst(20);
      assertThat(cluster.drain()).isLessThan(ofMillis(500));
      assertThat(cluster.failures).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PUT", "GET", "COMMAND"})
  void burstWithinTheTimeoutAndTheBacklogCompletes(Workload workload) {
    try (var cluster = new SlowCluster(workload)) {
      cluster.offer(Math.min(5_000, 4 * cluster.capacity()), 2);

      cluster.drain();
      assertThat(cluster.failures).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PUT", "GET"})
  void lateAnswersAfterAnOutageCauseNoShedding(Workload workload) {
    try (var cluster = new SlowCluster(workload)) {
      var majority = List.of(cluster.sim.node("n2"), cluster.sim.node("n3"));
      cluster.offer(60, 2);
      majority.forEach(SimulatedNode::pause);
      cluster.offer(60, 5);
      majority.forEach(SimulatedNode::resume);
      int before = cluster.answered;
      cluster.sim.eventually(ofSeconds(4), "an answer", () -> cluster.answered > before);
      cluster.forgetEarlierCalls();
      cluster.offer(100, 6);

      cluster.drain();
      assertThat(cluster.failures).isEmpty();
    }
  }

  @Test
  void commandWithTooLittleTimeLeftFailsAsUnavailableAndIsNotApplied() {
    try (var cluster = new SlowCluster(Workload.COMMAND)) {
      cluster.offer(5 * cluster.capacity(), 3);

      cluster.drain();
      assertThat(cluster.failures).containsOnlyKeys("UnavailableException");
      int applied = cluster.await(it -> Workload.counter(it).query(new Workload.Read()));
      assertThat(applied).isEqualTo(cluster.answered);
    }
  }

  @Test
  void floodOfEnqueuesStarvesNeitherAWorkerNorALockNorAPut() {
    try (var cluster = new SlowCluster(Workload.ENQUEUE)) {
      int flood = 10 * cluster.capacity();
      var service =
          cluster.await(it -> CompletableFuture.completedStage(CoordinationService.get(it)));
      var jobs = new AtomicInteger();
      var work = new CompletableFuture<Boolean>();
      var locked =
          cluster.await(
              it -> {
                service
                    .jobQueue("mails", Integer.class)
                    .process(job -> CompletableFuture.completedStage(jobs.incrementAndGet()));
                var keys = service.keys(Boolean.class);
                return CompletableFuture.completedStage(
                    service
                        .withLock("door", ofSeconds(5), lock -> work)
                        .thenCompose(
                            done ->
                                service.withLock(
                                    "door", ofSeconds(9), lock -> keys.put("done", done))));
              });
      cluster.sim.runFor(ofSeconds(1));
      cluster.offer(flood, 18);

      jobs.set(0);
      cluster.sim.node("n1").call("finish", it -> work.complete(true));
      cluster.offer(flood, 14);

      assertThat(locked).isCompleted();
      assertThat(jobs).hasValueGreaterThan(14);
    }
  }
}

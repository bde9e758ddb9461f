package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.assertFails;
import static dev.troupe.coordination.extension.Nodes.await;
import static dev.troupe.coordination.extension.Nodes.call;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CoordinationServiceTest {

  record Price(int cents) {}

  @Test
  void concurrentUpdatesAllCountAndAStaleWriteIsNotApplied() {
    try (var sim = Nodes.of(1, 4).start()) {
      var updates =
          IntStream.range(0, 8)
              .mapToObj(
                  i ->
                      call(
                          sim,
                          "n" + (1 + i % 4),
                          it -> it.keys(Integer.class).update("n", old -> old.orElse(0) + 1)))
              .toList();
      sim.runFor(ofSeconds(5));
      assertThat(updates.stream().map(it -> it.getNow(null)))
          .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8);
      var afterDeleteAndPut =
          await(
              sim,
              "n4",
              it -> {
                var keys = it.keys(Integer.class);
                return keys.get("n")
                    .thenCompose(
                        read ->
                            keys.delete("n")
                                .thenCompose(done -> keys.put("n", 8))
                                .thenCompose(done -> keys.compareAndSet(read, 9)));
              });
      assertThat(afterDeleteAndPut).isEqualTo(false);
      assertFails(
          await(sim, "n1", it -> it.keys(Price.class).get("n")), RejectedException.class, "Price");
      assertFails(
          await(sim, "n1", it -> it.keys(String.class).put("n", null)),
          RejectedException.class,
          "null");
    }
  }

  @Test
  void watchOmitsInvalidValuesOutlastsCrashesAndCompletesAtShutdown() {
    var seen = new ArrayList<Map<String, Price>>();
    try (var sim = Nodes.of(1, 4).start()) {
      var watch =
          call(
              sim,
              "n4",
              it ->
                  it.keys(Price.class)
                      .watch("price/")
                      .runForeach(seen::add, it.protocol().system()));
      await(sim, "n4", it -> it.keys(String.class).put("price/bad", "cheap"));
      for (int voter = 1; voter <= 3; voter++) {
        var price = new Price(voter);
        sim.node("n" + voter).crash();
        sim.runFor(ofSeconds(2));
        String writer = "n" + (1 + voter % 3);
        assertThat(await(sim, writer, it -> it.keys(Price.class).put("price/tea", price)))
            .isEqualTo(Done.done());
        sim.node("n" + voter).restart();
        sim.runFor(ofSeconds(2));
        sim.eventually(ofSeconds(5), "it is seen", () -> seen.contains(Map.of("tea", price)));
      }
      sim.node("n4").stop();
      sim.eventually(ofSeconds(5), "the stream completes", watch::isDone);
      assertThat(watch.join()).isNotInstanceOf(Throwable.class);
    }
  }

  @Test
  void workerContinuesAfterFailingAndUnreadableJobs() {
    var attempts = new ArrayList<Integer>();
    try (var sim = Nodes.of(1, 3).start()) {
      await(sim, "n1", it -> it.jobQueue("q", String.class).withMaxAttempts(1).enqueue("no JSON"));
      await(
          sim, "n1", it -> it.jobQueue("q", Price.class).withMaxAttempts(2).enqueue(new Price(0)));
      await(
          sim,
          "n1",
          it -> it.jobQueue("q", Price.class).withDelay(ofSeconds(4)).enqueue(new Price(1)));
      await(sim, "n1", it -> it.jobQueue("q", Price.class).withPriority(9).enqueue(new Price(2)));
      assertFails(
          await(
              sim,
              "n1",
              it -> it.jobQueue("q", Price.class).withPriority(10).enqueue(new Price(3))),
          RejectedException.class,
          "invalid priority 10");
      sim.node("n2")
          .call(
              "work",
              system ->
                  CoordinationService.get(system)
                      .jobQueue("q", Price.class)
                      .process(
                          job -> {
                            attempts.add(job.payload().cents());
                            assertThat(job.payload().cents()).isPositive();
                            return completedFuture(null);
                          }));
      sim.runFor(ofSeconds(6));
      assertThat(attempts).containsExactly(2, 0, 0, 1);
      var left = (Job.Page) await(sim, "n3", it -> it.ask(new Job.Browse("q", false, 0, 10)));
      assertThat(left.jobs()).extracting(Job.Details::state).containsExactly("ready", "dead");
    }
  }

  @Test
  void callsBeyondTheRateLimitAreNotMade() {
    var made = new ArrayList<Integer>();
    try (var sim = Nodes.of(1, 3).start()) {
      sim.runFor(ofSeconds(2));
      var calls =
          IntStream.range(0, 20)
              .mapToObj(
                  i ->
                      call(
                          sim,
                          "n1",
                          it -> it.rateLimiter("bank", 2).call(() -> completedFuture(made.add(i)))))
              .toList();
      sim.runFor(ofSeconds(3));
      assertThat(made).hasSizeBetween(1, 6);
      var failures =
          calls.stream().map(it -> it.getNow(null)).filter(it -> !(it instanceof Boolean));
      assertThat(failures)
          .hasSize(20 - made.size())
          .allSatisfy(it -> assertFails(it, UnavailableException.class, "rate limit 'bank' of 2"));
    }
  }

  @Test
  void extensionAndCoordinationStartShareOneMemberInEitherOrder() {
    var groups = new ArrayList<Boolean>();
    var world =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1, n2]")
            .nodes(
                2,
                node ->
                    Behaviors.setup(
                        context -> {
                          if (node.id().name().equals("n1")) {
                            CoordinationService.get(context.getSystem());
                          }
                          var started = Coordination.start(context, node);
                          var extension = CoordinationService.get(context.getSystem());
                          groups.add(started.group().equals(extension.protocol().group()));
                          return Behaviors.empty();
                        }));
    try (var sim = world.start()) {
      await(sim, "n1", it -> it.keys(String.class).put("k", "v"));
      assertThat(
              await(
                  sim,
                  "n2",
                  it -> it.keys(String.class).update("k", old -> old.orElseThrow() + "w")))
          .isEqualTo("vw");
      assertThat(groups).containsExactly(true, true);
    }
  }

  @Test
  void pekkosLeaseWorksWithTheExtensionAlone() {
    var world =
        Simulation.seeded(1)
            .config(
                Nodes.SETTINGS
                    + "troupe.lease { heartbeat-timeout = 30s, heartbeat-interval = 5s }")
            .nodes(3, node -> Behaviors.empty());
    try (var sim = world.start()) {
      var acquired = new ArrayList<>();
      for (String node : List.of("n1", "n2")) {
        acquired.add(
            await(
                sim,
                node,
                it ->
                    LeaseProvider.get(it.protocol().system())
                        .getLease("one", "troupe.lease", node)
                        .acquire()));
      }
      assertThat(acquired).containsExactly(true, false);
    }
  }

  /** Only the folders are set. The second run's default journal would not keep the value. */
  @Test
  void localSystemNeedsNoSettingsAndKeepsItsDataInTheEmbeddedJournal(@TempDir Path folder)
      throws Exception {
    assertThat(visit(folder, "")).isEqualTo(1);
    assertThat(visit(folder, "pekko.persistence.journal.inmem")).isEqualTo(2);
  }

  private static int visit(Path folder, String defaultJournal) throws Exception {
    var config =
        Map.of(
            "troupe.journal.folder", folder.resolve("journal").toString(),
            "troupe.snapshot-store.folder", folder.resolve("snapshots").toString(),
            "pekko.persistence.journal.plugin", defaultJournal);
    var system = ActorSystem.create(Behaviors.empty(), "app", ConfigFactory.parseMap(config));
    try {
      var leads = new CompletableFuture<Long>();
      Consensus.get(system)
          .runOnLeader(
              "job",
              lease -> {
                leads.complete(lease.token());
                return Behaviors.empty();
              });
      var service = CoordinationService.get(system);
      var keys = service.keys(Integer.class);
      return leads
          .thenCompose(
              token ->
                  service.withLock(
                      "l", ofSeconds(30), lock -> keys.update("n", old -> old.orElse(0) + 1)))
          .get(1, TimeUnit.MINUTES);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void idleWorkerStartsAtOnceAndAShutdownFinishesOnlyTheRunningJob() {
    var started = new ArrayList<String>();
    var work = new CompletableFuture<Done>();
    try (var sim = Nodes.of(1, 4).start()) {
      await(
          sim,
          "n4",
          it ->
              completedFuture(
                  it.jobQueue("q", String.class)
                      .process(
                          job -> {
                            started.add(job.payload());
                            return work;
                          })));
      sim.runFor(ofSeconds(3));
      await(sim, "n1", it -> it.jobQueue("q", String.class).enqueue("first"));
      sim.eventually(ofMillis(200), "the job starts", () -> !started.isEmpty());
      await(sim, "n1", it -> it.jobQueue("q", String.class).enqueue("second"));

      sim.node("n4").stop();
      sim.runFor(ofSeconds(2));
      sim.node("n4").call("finish", system -> work.complete(Done.done()));
      sim.eventually(ofSeconds(1), "the node exits", () -> !sim.node("n4").isUp());

      var left = (Job.Page) await(sim, "n1", it -> it.ask(new Job.Browse("q", false, 0, 10)));
      assertThat(left.jobs())
          .extracting(it -> it.payload() + " " + it.attempt())
          .containsExactly("second 0");
    }
  }

  @Test
  void drainingJobMayUseALockAndMovesWhenTheTimeIsUp() {
    var shutdown = new CompletableFuture<Done>();
    var steps = new ArrayList<String>();
    try (var sim = Nodes.of(1, 4).start()) {
      await(
          sim,
          "n4",
          it ->
              completedFuture(
                  it.jobQueue("q", String.class)
                      .process(
                          job ->
                              shutdown
                                  .thenCompose(
                                      begun ->
                                          it.withLock(
                                              "l",
                                              ofSeconds(1),
                                              lock -> completedFuture(steps.add("locked"))))
                                  .thenCompose(done -> new CompletableFuture<>()))));
      await(sim, "n1", it -> it.jobQueue("q", String.class).enqueue("endless"));
      sim.runFor(ofSeconds(2));
      await(
          sim,
          "n1",
          it ->
              completedFuture(
                  it.jobQueue("q", String.class)
                      .process(job -> completedFuture(steps.add("moved")))));

      sim.node("n4").stop();
      sim.runFor(ofSeconds(1))
          .node("n4")
          .call("continue", system -> shutdown.complete(Done.done()));
      sim.runFor(ofSeconds(5));

      assertThat(steps).containsExactly("locked", "moved");
    }
  }
}

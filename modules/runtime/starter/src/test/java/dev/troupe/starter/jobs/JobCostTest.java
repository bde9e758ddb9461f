package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.network.Latency;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Budgets of log entries per job. They are counts in the simulation. */
@Tag("slow")
@Tag("sweep")
class JobCostTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void jobTakesThreeEntriesHoweverManyWorkersAreIdle(int workersPerNode) {
    try (var app = new Mailer(1, 3, "troupe.coordination.lease-ttl = 10m")) {
      for (var node : app.sim.nodes()) {
        node.call(
            "work", it -> IntStream.range(0, workersPerNode).forEach(i -> app.work(mails(it))));
      }
      app.enqueue(0, 1, ZERO);
      app.sim.runFor(ofSeconds(2));

      long before = app.entries();
      for (int mail = 1; mail <= 40; mail++) {
        app.enqueue(mail, mail + 1, ZERO);
        app.sim.runFor(ofMillis(150));
      }

      assertThat(app.sent).hasSize(41);
      assertThat(app.entries() - before).isLessThanOrEqualTo(3 * 40);
    }
  }

  @Test
  void busyQueueTakesFarFewerEntriesAlsoBesideJobsInRows() {
    try (var app = new Mailer(1, 1, "troupe.coordination.max-bytes = 2000000")) {
      app.sim.node("n1").call("work", it -> app.work(mails(it).withConcurrency(64)));
      double alone = entriesPerJob(app, 0);
      app.enqueue(10_000, 15_000, ofDays(30));

      assertThat(alone).isLessThan(0.3);
      assertThat(entriesPerJob(app, 1_000)).isLessThan(0.3);
    }
  }

  @Test
  void largeJobsAreNotReadManyTimes() {
    try (var app = new Mailer(1, 1, "troupe.coordination.max-bytes = 1000000")) {
      Function<ActorSystem<?>, JobQueue<String>> exports =
          it -> CoordinationService.get(it).jobQueue("exports", String.class);
      for (int round = 0; round < 10; round++) {
        app.each(0, 20, (system, it) -> exports.apply(system).enqueue("x".repeat(10_000)));
        app.sim.runFor(ofMillis(100));
      }
      app.await(it -> JournalAdmin.get(it).compact());
      var disk = app.sim.node("n1").disk();
      DiskSettings fast = disk.settings();
      var oneRead = Latency.fixed(ofMillis(1));
      disk.settings(new DiskSettings(fast.write(), fast.force(), oneRead, fast.capacityBytes()));
      var began = app.sim.time();

      app.sim
          .node("n1")
          .call("work", it -> exports.apply(it).withConcurrency(8).handle(job -> app.sent.add(0)));
      app.awaitSent(200);

      // In simulated time, each read takes a millisecond.
      assertThat(app.sim.time().minus(began).toMillis()).isLessThan(5 * 200);
    }
  }

  private static double entriesPerJob(Mailer app, int first) {
    long before = app.entries();
    app.each(first, first + 1_000, (system, it) -> mails(system).enqueue(it));
    app.awaitSent(first + 1_000);
    return (app.entries() - before) / 1_000.0;
  }
}

package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Budgets of log entries per job. They are counts in the simulation. */
@Tag("slow")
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

  private static double entriesPerJob(Mailer app, int first) {
    long before = app.entries();
    app.each(first, first + 1_000, (system, it) -> mails(system).enqueue(it));
    app.awaitSent(first + 1_000);
    return (app.entries() - before) / 1_000.0;
  }
}

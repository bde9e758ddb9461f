package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.WORKERS;
import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Delays, waits and schedules follow one calendar. */
@Tag("slow")
@Tag("sweep")
class CalendarTest {

  @Test
  void outageCountsTowardsADelayThatBeganBeforeIt() {
    try (var app = new Mailer(1, 3, WORKERS)) {
      app.enqueue(1, 2, ofMinutes(2));
      app.enqueue(2, 3, ofHours(2));

      app.restartAfter(ofHours(1), "");
      app.enqueue(3, 4, ofMinutes(10));

      app.sim.runFor(ofSeconds(5));
      assertThat(app.sent).containsExactly(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"n1, 365", "n2, -365"})
  void oneWrongClockMovesNoDueTimeEvenAfterARestart(String node, int days) {
    try (var app = new Mailer(1, 3, WORKERS)) {
      app.enqueue(1, 2, ofMinutes(1));
      app.sim.node(node).clocks().jump(ofDays(days));
      app.restartAfter(ofSeconds(1), "");
      app.enqueue(2, 3, ofSeconds(30));
      var flow = new SagaFlow<>("reminder", 1, Integer.class);
      flow.sleep("wait", ofSeconds(30));
      flow.run("send", it -> CompletableFuture.completedStage(app.sent.add(it.data()))).asPivot();
      app.sim.node(node).call("start", it -> Transactions.get(it).sagas(flow).start("3", 3));

      app.sim.runFor(ofSeconds(25));
      assertThat(app.sent).isEmpty();
      app.restartAfter(ofMinutes(1), "");
      var other = app.sim.node(node.equals("n1") ? "n2" : "n1");
      other.call("define", it -> Transactions.get(it).sagas(flow));
      app.sim.runFor(ofSeconds(15));
      assertThat(app.sent).containsExactlyInAnyOrder(1, 2, 3);
    }
  }

  @Test
  void retryDoesNotWaitForADateThatWasWrong() {
    try (var app = new Mailer(1, 1, "")) {
      var node = app.sim.node("n1");
      node.clocks().jump(ofDays(365));
      app.restartAfter(ofSeconds(1), "");
      app.enqueue(1, 2, ofSeconds(0));
      long lease = app.ask(new Lease.Grant("worker", 600_000)).lease();
      var job = (Job.Taken) app.ask(new Job.Take("mails", lease, 600_000));
      app.ask(new Job.Fail(job.job(), job.token(), "503", 30_000));
      app.enqueue(2, 3, ofDays(1));

      node.clocks().jump(ofDays(-365));
      app.restartAfter(ofSeconds(1), WORKERS);

      app.sim.runFor(ofSeconds(15));
      assertThat(app.sent).isEmpty();
      app.sim.runFor(ofSeconds(20));
      assertThat(app.sent).containsExactly(1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {30, -30})
  void wrongClockOfASingleNodeDeletesNoDeadLetter(int days) {
    try (var app = new Mailer(1, 1, WORKERS)) {
      var node = app.sim.node("n1");
      app.enqueue(-1, 0, ofSeconds(0));
      app.sim.runFor(ofSeconds(1));

      for (int jump : List.of(days, -days)) {
        node.clocks().jump(ofDays(jump));
        app.restartAfter(ofSeconds(1), "");
        app.enqueue(-100 + jump, -99 + jump, ofSeconds(0));
        app.sim.runFor(ofSeconds(10));
      }

      assertThat(app.list(true)).hasSize(3);
      var reported = app.sim.events().stream().filter(it -> it.what().equals("job-dead-lettered"));
      assertThat(reported.map(it -> it.text("index")).distinct()).hasSize(3);
    }
  }

  @Test
  void votersThatOnlyTheGroupListsOutvoteAWrongClock() {
    String voters = "troupe.voters = [], troupe.replicated-log.voters = [n1, n2, n3]";
    try (var app = new Mailer(1, 3, WORKERS + voters)) {
      app.enqueue(1, 2, ofDays(30));
      app.sim.node("n1").clocks().jump(ofDays(365));

      app.restartAfter(ofSeconds(1), "");

      assertThat(app.list(false)).map(Job.Details::state).containsExactly("delayed");
    }
  }

  @Test
  void formerVotersAreNotAwaited() {
    try (var app = new Mailer(1, 3, WORKERS)) {
      app.enqueue(1, 2, ofMinutes(30));
      app.await(it -> JournalAdmin.get(it).resize(List.of("n1"), 1, ofMinutes(2)));
      app.sim.node("n2").stop();
      app.sim.node("n3").stop();
      var last = app.sim.runFor(ofSeconds(10)).node("n1");
      last.crash();
      last.configure(
          "troupe { voters = [n1], cluster-journal { nodes = [n1], replication-factor = 1 } }");

      app.sim.runFor(ofHours(1));
      last.restart();

      app.sim.runFor(ofSeconds(15));
      assertThat(app.sent).containsExactly(1);
    }
  }

  @Test
  void noDelayBeginsWhileTheClocksDisagree() {
    try (var app = new Mailer(1, 3, WORKERS)) {
      app.enqueue(1, 2, ofMinutes(2));
      app.sim.nodes().forEach(SimulatedNode::crash);
      app.sim.runFor(ofHours(1)).node("n2").clocks().jump(ofSeconds(30));
      app.sim.node("n1").restart();
      app.sim.node("n2").restart();
      app.sim.runFor(ofSeconds(45));

      assertThatThrownBy(() -> app.enqueue(2, 3, ofMinutes(30)))
          .hasCauseInstanceOf(UnavailableException.class)
          .hasMessageContaining("clocks to agree");
      app.sim.node("n3").restart();
      app.awaitSent(1);
      app.enqueue(2, 3, ofMinutes(30));
      app.sim.runFor(ofSeconds(5));
      assertThat(app.sent).containsExactly(1);
    }
  }

  @Test
  void scheduleWithoutOverlapSkipsTicksUntilItsJobHasFinished() {
    try (var app = new Mailer(1, 1, "")) {
      int[] ticks = {0};
      app.sim
          .node("n1")
          .call(
              "schedule",
              it ->
                  mails(it)
                      .scheduleWithoutOverlap(
                          "digest",
                          "*/10 * * * * *",
                          ZoneOffset.UTC,
                          tick -> ticks[0]++ == 0 ? -1 : 1));
      app.sim.runFor(ofSeconds(45));
      assertThat(app.list(false)).map(Job.Details::payload).containsExactly("-1");

      app.sim.node("n1").call("work", it -> app.work(mails(it)));
      app.sim.runFor(ofSeconds(30));
      assertThat(app.list(true)).hasSize(1);
      assertThat(app.sent).containsExactly(1, 1, 1);
    }
  }
}

package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.SMALL_HEAP;
import static dev.troupe.starter.jobs.Mailer.WORKERS;
import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.starter.jobs.KeyLifetimeTest.Credit;
import dev.troupe.starter.jobs.KeyLifetimeTest.Wallet;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Version 0.4 wrote the backup. It has three dead letters, the ready mails 0 to 99, and the mails
 * 100 to 299 with a delay of two hours, all with keys. It also has a daily schedule, and a state
 * machine after three keyed commands.
 */
@Tag("slow")
@Tag("sweep")
class ReleasedJobsTest {

  private static final String RESTORE =
      "troupe.cluster-journal.restore-from = \"%s\""
          .formatted(Path.of("src/test/backups/jobs-version-5.gz").toAbsolutePath());

  @Test
  void jobsKeysSchedulesAndStateMachinesContinue() {
    try (var app = new Mailer(1, 1, SMALL_HEAP + RESTORE)) {
      app.sim.runFor(ofSeconds(10));
      var ids = app.list(false).stream().map(Job.Details::job).toList();
      assertThat(app.list(true)).map(Job.Details::payload).containsExactly("-3", "-2", "-1");
      assertThat(app.enqueue(0, 100, ZERO)).isEqualTo(ids.subList(3, 103));
      assertThat(app.enqueue(100, 300, ofHours(2))).isEqualTo(ids.subList(103, 303));
      assertThat(credit(app, "k1")).isEqualTo("2");
      assertThat(credit(app, "new")).isEqualTo("4");
      long lease = app.ask(new Lease.Grant("worker", 1_000)).lease();
      var first = (Job.Taken) app.ask(new Job.Take("mails", lease, 1_000));
      assertThat(first.token()).isGreaterThan(ids.getLast());

      app.enqueue(1_000, 1_500, ofDays(1)); // more than the heap takes
      app.restartAfter(ofMinutes(110), WORKERS);
      app.sim.runFor(ofSeconds(10));
      assertThat(app.sent).hasSize(100);
      app.restartAfter(ofMinutes(10), "");
      app.sim.runFor(ofSeconds(10));
      assertThat(app.sent)
          .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 300).boxed().toList());
      assertThat(app.<Integer>await(it -> mails(it).deadLetterQueue().retryAll())).isEqualTo(3);

      app.restartAfter(ofDays(1_000), "");
      app.sim
          .node("n1")
          .call(
              "schedule",
              it ->
                  CoordinationService.get(it)
                      .jobQueue("reports", String.class)
                      .schedule("daily", "0 0 * * *", ZoneOffset.UTC, Instant::toString));
      app.sim.runFor(ofSeconds(5));
      assertThat(app.ask(new Claims.GetUsage("reports")).jobs()).as("the missed tick").isOne();
    }
  }

  private static String credit(Mailer app, String key) {
    return app.await(
        it ->
            Consensus.get(it)
                .stateMachine("wallet", new Wallet(0), Credit.class)
                .submit(key, new Credit(0)));
  }
}

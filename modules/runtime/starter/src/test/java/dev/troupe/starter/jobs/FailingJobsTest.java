package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Negative mails go to an endpoint that fails after ten seconds. Mail 0 fails once. */
@Tag("slow")
class FailingJobsTest {
  private int failingRetries;

  private void startOutage(Mailer app, int concurrency) {
    app.each(-10 * concurrency, 0, (system, it) -> mails(system).withPriority(6).enqueue(it));
    app.sim
        .node("n1")
        .call(
            "work",
            system ->
                mails(system)
                    .withConcurrency(concurrency)
                    .handle(
                        job -> {
                          if (job.payload() < 0) {
                            failingRetries += job.number() > 1 ? 1 : 0;
                            Thread.sleep(10_000);
                            throw new IOException("connect timed out");
                          } else if (job.payload() == 0 && job.number() == 1) {
                            throw new IOException("connection reset");
                          }
                          app.sent.add(job.payload());
                        }));
    app.sim.eventually(ofMinutes(20), "retries", () -> failingRetries > 15 * concurrency);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void retryWaitsForOneRoundOfFailingJobsOfHigherPriority(int concurrency) {
    try (var app = new Mailer(1, 1, "")) {
      startOutage(app, concurrency);
      app.enqueue(0, 1, ZERO);
      assertThat(app.sim.runUntil(ofMinutes(2), () -> app.sent.contains(0))).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void newJobsWaitForOneFailingCall(int concurrency) {
    try (var app = new Mailer(1, 1, "")) {
      startOutage(app, concurrency);
      app.enqueue(1, 51, ZERO);
      assertThat(app.sim.runUntil(ofSeconds(12), () -> app.sent.size() == 50)).isTrue();
    }
  }

  @Test
  void retriesThatHangLeaveHalfOfTheWorkerFree() {
    try (var app = new Mailer(1, 1, "")) {
      app.enqueue(-8, 0, ZERO);
      app.sim
          .node("n1")
          .call(
              "work",
              system ->
                  mails(system)
                      .withConcurrency(4)
                      .withTimeout(ofMinutes(1))
                      .handle(
                          job -> {
                            if (job.payload() < 0) {
                              failingRetries += job.number() > 1 ? 1 : 0;
                              Thread.sleep(ofMinutes(60).toMillis());
                            }
                            app.sent.add(job.payload());
                          }));
      app.sim.eventually(ofMinutes(20), "retries", () -> failingRetries > 4).runFor(ofSeconds(5));
      app.enqueue(1, 51, ZERO);
      assertThat(app.sim.runUntil(ofSeconds(2), () -> app.sent.size() == 50)).isTrue();
    }
  }

  @Test
  void retriesAfterTimeoutsGetHalfOfWhatOtherJobsLeave() {
    try (var app = new Mailer(1, 1, "")) {
      app.enqueue(-8, 0, ZERO);
      app.enqueue(0, 8, ofSeconds(50));
      app.sim
          .node("n1")
          .call(
              "work",
              system ->
                  mails(system)
                      .withConcurrency(16)
                      .withTimeout(ofMinutes(1))
                      .handle(
                          job -> {
                            failingRetries += job.number() > 1 ? 1 : 0;
                            Thread.sleep(job.payload() < 0 ? ofMinutes(60).toMillis() : 50_000);
                          }));

      app.sim.runFor(ofSeconds(80));
      assertThat(failingRetries).isEqualTo(4);
    }
  }
}

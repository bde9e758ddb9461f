package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The handler blocks until its provider replies, and does not react to an interrupt. */
@Tag("slow")
class LateSuccessTest {
  private final CompletableFuture<String> reply = new CompletableFuture<>();

  private Cancellable startJob(Mailer app, Duration timeout) {
    Cancellable worker =
        app.await(
            system ->
                completedStage(
                    mails(system)
                        .withTimeout(timeout)
                        .handle(
                            job -> {
                              app.sent.add(job.payload());
                              reply.join();
                            })));
    app.enqueue(0, 1, ZERO);
    app.awaitSent(1);
    return worker;
  }

  private void assertCompletedByReplyAfter(Mailer app, Duration delay) {
    app.sim.runFor(delay).node("n1").call("reply", system -> reply.complete("sent"));
    app.sim.runFor(ofSeconds(20));
    assertThat(app.sent).containsExactly(0);
    assertThat(app.list(false)).isEmpty();
  }

  @Test
  void successLongAfterTheTimeoutCounts() {
    try (var app = new Mailer(1, 1, "")) {
      startJob(app, ofSeconds(5));
      assertCompletedByReplyAfter(app, ofMinutes(1));
    }
  }

  @Test
  void jobOfACancelledWorkerRunsToItsEnd() {
    try (var app = new Mailer(1, 1, "")) {
      Cancellable worker = startJob(app, ofMinutes(5));
      app.sim.node("n1").call("cancel", system -> worker.cancel());
      assertCompletedByReplyAfter(app, ofMinutes(1));
    }
  }

  @Test
  void successSoonAfterALostClaimCounts() {
    try (var app = new Mailer(1, 1, "")) {
      startJob(app, ofMinutes(5));
      app.sim.node("n1").pause();
      app.sim.runFor(ofSeconds(40)).node("n1").resume();
      assertCompletedByReplyAfter(app, ofSeconds(5));
    }
  }
}

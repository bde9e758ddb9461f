package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.SMALL_HEAP;
import static dev.troupe.starter.jobs.Mailer.WORKERS;
import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DiscardedJobsTest {
  private final List<String> calls = new ArrayList<>();

  private long startEndlessJob(Mailer app, String node) {
    app.sim
        .node(node)
        .call(
            "work",
            system ->
                mails(system)
                    .handle(
                        job -> {
                          calls.add("started");
                          try {
                            Thread.sleep(ofHours(1).toMillis());
                          } catch (InterruptedException e) {
                            calls.add("interrupted");
                            throw e;
                          }
                        }));
    long id = app.enqueue(0, 1, ZERO).getFirst();
    app.sim.eventually(ofSeconds(10), "the job runs", () -> !calls.isEmpty());
    return id;
  }

  private static boolean discard(Mailer app, long id) {
    return app.await(it -> mails(it).discard(id));
  }

  @Test
  void deadDelayedAndReadyJobsAreDiscardedFromTheHeapAndFromRows() {
    try (var app = new Mailer(1, 1, SMALL_HEAP + WORKERS)) {
      var ids = new ArrayList<>(app.enqueue(-200, 0, ZERO));
      app.sim.runFor(ofSeconds(5));
      app.restartAfter(ZERO, "mailer.workers = off");
      ids.addAll(app.enqueue(0, 300, ofHours(1)));
      ids.addAll(app.enqueue(300, 600, ZERO));
      assertThat(app.list(true)).hasSize(200);
      assertThat(
              app.<Boolean>await(
                  it ->
                      CoordinationService.get(it)
                          .jobQueue("other", Integer.class)
                          .discard(ids.getFirst())))
          .isFalse();

      assertThat(app.<Boolean>each(0, 800, (system, it) -> mails(system).discard(ids.get(it))))
          .containsOnly(true);
      assertThat(app.list(false)).isEmpty();
      assertThat(discard(app, ids.getFirst())).isFalse();
    }
  }

  @Test
  void runningJobStaysBelowFeatureLevel5() {
    try (var app = new Mailer(1, 1, "troupe.replicated-log.max-feature-level = 4")) {
      long id = startEndlessJob(app, "n1");
      assertThatThrownBy(() -> discard(app, id))
          .hasCauseInstanceOf(RejectedException.class)
          .hasMessageContaining("feature level 5");
      assertThat(app.list(false)).hasSize(1);
    }
  }

  @Test
  void runningJobIsInterruptedAndNotRetried() {
    try (var app = new Mailer(1, 3, "")) {
      assertThat(discard(app, startEndlessJob(app, "n2"))).isTrue();
      app.sim.runFor(ofSeconds(11));
      assertThat(calls).containsExactly("started", "interrupted");
      assertThat(app.list(false)).isEmpty();
    }
  }

  @Test
  void jobThatHasLostItsClaimIsInterruptedAndRetried() {
    try (var app = new Mailer(1, 1, "")) {
      startEndlessJob(app, "n1");
      app.sim.node("n1").pause();
      app.sim.runFor(ofSeconds(15)).node("n1").resume();
      app.sim.runFor(ofSeconds(20));
      assertThat(calls).containsExactly("started", "interrupted", "started");
    }
  }
}

package dev.troupe.coordination.extension;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.jobs.Job;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs and work under a lock that block, or outlast their timeout, their claim or their worker. */
@Tag("slow")
class SlowWorkTest {
  private static final String DRAIN =
      """
      pekko.coordinated-shutdown.phases {
        troupe-drain { timeout = 40s, depends-on = [service-requests-done] }
        service-stop.depends-on = [troupe-drain]
      }
      """;

  private final List<String> started = new ArrayList<>();
  private final CompletableFuture<String> reply = new CompletableFuture<>();
  private Simulation sim;

  @AfterEach
  void stop() {
    sim.close();
  }

  private void start(String settings, String... payloads) {
    sim = Nodes.of(1, 2).config("troupe.voters = [n1]\n" + settings).start();
    for (String payload : payloads) {
      Nodes.await(
          sim, "n1", it -> it.jobQueue("q", String.class).withMaxAttempts(2).enqueue(payload));
    }
  }

  private Cancellable worker(String node, Function<JobQueue<String>, Cancellable> start) {
    var worker =
        Nodes.await(sim, node, it -> completedStage(start.apply(it.jobQueue("q", String.class))));
    sim.runFor(ofSeconds(2));
    return (Cancellable) worker;
  }

  private CompletionStage<String> work(JobQueue.Attempt<String> job) {
    started.add(job.payload());
    return reply;
  }

  private List<Job.Details> jobs() {
    return ((Job.Page) Nodes.await(sim, "n1", it -> it.ask(new Job.Browse("q", false, 0, 100))))
        .jobs();
  }

  private void replyAndExpectCompletion(int calls) {
    sim.node("n2").call("reply", system -> reply.complete("done"));
    sim.runFor(ofSeconds(2));
    assertThat(jobs()).isEmpty();
    assertThat(started).hasSize(calls);
  }

  private void loseTheLease() {
    sim.node("n2").pause();
    sim.runFor(ofSeconds(6)).node("n2").resume();
    sim.runFor(ofSeconds(3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeout", "cancellation", "shutdown"})
  void noOtherNodeGetsAJobWhileItsCallIsOpen(String event) {
    start(DRAIN, "a");
    var worker =
        worker(
            "n2",
            it ->
                (event.equals("timeout") ? it.withTimeout(ofSeconds(1)) : it).process(this::work));
    worker("n1", it -> it.process(this::work));
    if (event.equals("cancellation")) {
      sim.node("n2").call("cancel", system -> worker.cancel());
    } else if (event.equals("shutdown")) {
      sim.node("n2").stop();
    }
    sim.runFor(ofSeconds(35));
    replyAndExpectCompletion(1);
  }

  @Test
  void successAfterAbandonmentRemovesTheDeadLetter() {
    start("troupe.calls.abandon-after = 1s", "a");
    worker("n2", it -> it.withTimeout(ofSeconds(1)).process(this::work));
    sim.runFor(ofSeconds(6));
    assertThat(jobs()).extracting(Job.Details::state).containsExactly("dead");
    replyAndExpectCompletion(2);
  }

  @ParameterizedTest
  @CsvSource({"1, ready", "2, taken"})
  void callThatLostItsClaimCompletesTheJobOrIsAdopted(int concurrency, String state) {
    start("", "a");
    worker("n2", it -> it.withConcurrency(concurrency).process(this::work));
    loseTheLease();
    assertThat(jobs()).extracting(Job.Details::state).containsExactly(state);
    replyAndExpectCompletion(1);
  }

  @Test
  void lateSuccessLeavesTheJobToTheNodeThatRunsItNow() {
    start("", "a");
    worker("n2", it -> it.withConcurrency(1).process(this::work));
    worker("n1", it -> it.process(job -> new CompletableFuture<>()));
    loseTheLease();
    sim.node("n2").call("reply", system -> reply.complete("done"));
    sim.runFor(ofSeconds(2));
    assertThat(jobs()).extracting(Job.Details::state).containsExactly("taken");
  }

  @Test
  void workThatStopsBecauseItsClaimIsLostIsNoSuccess() {
    start("", "a");
    worker("n2", it -> it.withTimeout(ofSeconds(1)).process((job, claim) -> claim.lost()));
    sim.runFor(ofSeconds(4));
    assertThat(jobs()).extracting(Job.Details::state).containsExactly("dead");
  }

  @ParameterizedTest
  @CsvSource({"'', true, 5", "'', false, 5", "troupe.coordination.jobs.concurrency = 1, true, 1"})
  void onlyADefaultWorkerPassesAJobThatHangs(String settings, boolean blocks, int open) {
    start(settings, "a", "b", "c", "d", "e", "f");
    worker(
        "n2",
        it ->
            blocks
                ? it.handle(job -> work(job).toCompletableFuture().join())
                : it.process(this::work));
    sim.runFor(ofSeconds(20));
    assertThat(started).hasSize(1);
    sim.runFor(Duration.ofMinutes(2));
    assertThat(started).hasSize(open);
    replyAndExpectCompletion(6);
  }

  @Test
  void defaultWorkerNeverRunsTheFunctionOfProcessOnTwoThreads() {
    start("", "a", "b");
    worker("n2", it -> it.process(job -> completedStage(work(job).toCompletableFuture().join())));
    sim.runFor(Duration.ofMinutes(2));
    assertThat(jobs()).extracting(Job.Details::state).containsExactly("taken", "ready");
    replyAndExpectCompletion(2);
  }

  @Test
  void jobThatSwallowsTheInterruptOfAShutdownIsReturned() {
    start("", "a");
    worker(
        "n2",
        it ->
            it.handle(
                job -> {
                  try {
                    reply.get();
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  }
                }));
    sim.node("n2").stop();
    sim.runFor(ofSeconds(15));
    assertThat(jobs()).extracting(Job.Details::state).containsExactly("ready");
  }

  @Test
  void plannedShutdownHoldsTheLockUntilTheWorkEnds() {
    start(DRAIN);
    var first = Nodes.call(sim, "n2", it -> it.withLock("a", ofSeconds(9), lock -> reply));
    sim.runFor(ofSeconds(5));
    var second =
        Nodes.call(
            sim, "n1", it -> it.withLock("a", ofSeconds(60), lock -> completedStage("next")));
    sim.node("n2").stop();
    sim.runFor(ofSeconds(30));
    assertThat(second).isNotDone();
    replyAndExpectCompletion(0);
    assertThat(first).isCompletedWithValue("done");
    assertThat(second).isCompletedWithValue("next");
  }

  @Test
  void blockingWorkAndItsListenerLearnThatTheLockIsLost() {
    start("");
    var call =
        Nodes.call(
            sim,
            "n2",
            it ->
                it.callWithLock(
                    "a",
                    ofSeconds(9),
                    lock -> {
                      lock.lost().thenRun(() -> started.add(reply.join()));
                      return reply.get();
                    }));
    sim.runFor(ofSeconds(5));
    loseTheLease();
    assertThat(call.getNow(null)).isInstanceOf(InterruptedException.class);
    replyAndExpectCompletion(1);
  }

  @Test
  void functionsOfUpdatesSchedulesAndRateLimitersMayBlock() {
    start("");
    var update =
        Nodes.call(sim, "n2", it -> it.keys(String.class).update("k", old -> reply.join()));
    sim.runFor(ofSeconds(3));
    var limited =
        Nodes.call(
            sim, "n2", it -> it.rateLimiter("r", 10).call(() -> completedStage(reply.join())));
    worker("n2", it -> it.schedule("s", "* * * * * *", ZoneOffset.UTC, tick -> reply.join()));
    assertThat(jobs()).isEmpty();
    sim.node("n2").call("reply", system -> reply.complete("done"));
    sim.runFor(ofSeconds(1));
    assertThat(jobs()).isNotEmpty();
    assertThat(update).isCompletedWithValue("done");
    assertThat(limited).isCompletedWithValue("done");
  }
}

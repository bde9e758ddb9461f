package dev.troupe.coordination;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.Claims.Cause;
import dev.troupe.coordination.jobs.Claims.Lane;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.ratelimit.Limit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What feature level 3 adds to the replicated state of jobs. */
class JobStateTest {
  private static final CoordinationState EMPTY =
      CoordinationState.empty(
          new CoordinationSettings(
              1_000, 10, ofSeconds(1), ofSeconds(1), 100_000, 1_000, ofSeconds(1)));
  private CoordinationState state = EMPTY.atFeatureLevel(FeatureLevel.LEVEL_3);
  private long lease = grant();

  private Object apply(Ask.Change<?> change) {
    var step = state.apply(change, 1);
    state = step.state();
    return step.reply();
  }

  private long grant() {
    return ((Lease.Granted) apply(new Lease.Grant("worker", 1_000))).lease();
  }

  private boolean enqueue(String queue) {
    return apply(new Job.Enqueue(queue, "x".repeat(599), 5, 0, 1_500)) instanceof Job.Enqueued;
  }

  private long fill(String queue) {
    return IntStream.range(0, 1_000).takeWhile(i -> enqueue(queue)).count();
  }

  private Job.Taken claim(String queue) {
    var claim = new Claims.Claim(new Job.Take(queue, lease, 500), List.of(Lane.values()), 1_000);
    return ((Claims.Claimed) apply(claim)).job().orElseThrow();
  }

  private long giveBack(Cause cause) {
    var job = claim("a");
    apply(new Claims.Return(new Job.Fail(job.job(), job.token(), "x".repeat(1_000), 0), cause));
    return job.job();
  }

  @Test
  void fullQueueOfFailingJobsLeavesSpaceForOthers() {
    assertThat(fill("a")).isEqualTo(80);
    IntStream.range(0, 80).forEach(i -> giveBack(Cause.FAILED));

    assertThat(List.of(fill("b"), fill("c"))).containsExactly(14L, 3L);
  }

  /** Existing logs are replayed at it. */
  @Test
  void levelTwoKeepsNoReserveAndSharesNoSurplus() {
    state = state.atFeatureLevel(FeatureLevel.LEVEL_2);

    assertThat(fill("a")).isEqualTo(100);
    assertThat(apply(new Limit.Claim("bank", lease, 100, 5))).isEqualTo(new Limit.Share(5_000));
  }

  @Test
  void failingJobsTakeTurnsWithNewOnesAlsoAfterASnapshot() throws IOException {
    IntStream.range(0, 3).forEach(i -> enqueue("a"));
    giveBack(Cause.TIMED_OUT);
    var snapshot = new ByteArrayOutputStream();
    CoordinationState.CODEC.write(state.image(), snapshot, FeatureLevel.LEVEL_3);
    var read =
        CoordinationState.CODEC.read(new ByteArrayInputStream(snapshot.toByteArray()), state);

    assertThat(read).isEqualTo(state);
    assertThat(LongStream.generate(() -> giveBack(Cause.FAILED)).limit(5))
        .containsExactly(2L, 3L, 1L, 2L, 3L);
  }

  @Test
  void jobThatCrashesFiveWorkersInARowIsDeadLettered() {
    enqueue("a");
    crash(4);
    giveBack(Cause.FAILED);
    crash(5);

    assertThat(state.jobs().usage("a").deadLetters()).isOne();
  }

  private void crash(int times) {
    for (int i = 0; i < times; i++) {
      claim("a");
      apply(new Lease.Revoke(lease));
      lease = grant();
    }
  }

  @Tag("slow")
  @Test
  void finishedJobsLeaveNothingOnTheHeap() {
    int jobs = 100 * Integer.getInteger("troupe.jobs", 1_000);
    long early = heapAfter(jobs / 10);
    long late = heapAfter(jobs - jobs / 10);
    System.out.printf(
        "Heap: %d KiB after %d jobs, %d KiB after %d%n", early >> 10, jobs / 10, late >> 10, jobs);

    assertThat(late - early).as("less than an object per job").isLessThan(16L * jobs);
  }

  private long heapAfter(int jobs) {
    for (int i = 0; i < jobs; i++) {
      enqueue("q" + i);
      var job = claim("q" + i);
      apply(new Job.Complete(job.job(), job.token()));
    }
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}

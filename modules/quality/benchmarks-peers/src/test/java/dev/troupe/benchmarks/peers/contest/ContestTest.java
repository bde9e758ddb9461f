package dev.troupe.benchmarks.peers.contest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.results.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContestTest {

  /** Answers at a fixed rate until it has no turns left. */
  private record Steady(String name, int rate, AtomicInteger turnsLeft) implements Contestant {
    @Override
    public String jvmOptions() {
      return "-Xmx1g";
    }

    @Override
    public List<ProcessHandle> processes() {
      return List.of(ProcessHandle.current());
    }

    @Override
    public void awaitReady() {}

    @Override
    public Measured run(Workload workload, Duration time) throws IOException {
      if (turnsLeft.getAndDecrement() == 0) {
        throw new IOException("crashed");
      }
      return new Measured(LongStream.rangeClosed(1, rate).toArray(), 0, Duration.ofSeconds(1));
    }

    @Override
    public void close() {}
  }

  @Test
  void failedContestantLosesNoOtherResult(@TempDir Path folder) throws Exception {
    var plan =
        new Plan(
            folder.resolve("results.tsv"),
            folder,
            Duration.ofSeconds(1),
            3,
            Duration.ofMillis(30),
            List.of(),
            List.of());
    var workload = new Workload("any", 1);
    try (var contest = new Contest(plan, new Results(""))) {
      contest.enter("peer", () -> new Steady("peer", 100, new AtomicInteger(4)));
      contest.enter("flaky", () -> new Steady("flaky", 200, new AtomicInteger(2)));
      contest.enter("ours", () -> new Steady("ours", 400, new AtomicInteger(4)));
      contest.warmUp(any -> List.of(workload));
      contest.compare(workload, contest.running(), plan.rounds(), plan.turn());
      assertThat(contest.finish()).isOne();
    }
    assertThat(Files.readString(plan.file()))
        .contains(
            "peer\t1\t-Xmx1g",
            "ours\t3\t400",
            "flaky\t1\t200",
            "ours ÷ peer\t4.00",
            "ours ÷ flaky\t2.00",
            "FAILED: flaky: java.io.IOException: crashed");
  }

  @Test
  void stepThatHangsIsAbandoned(@TempDir Path folder) throws Exception {
    var attempts = new Attempts(new Results(""), folder.resolve("results.tsv"));
    assertThat(attempts.run("stuck", Duration.ofMillis(10), new CompletableFuture<String>()::get))
        .isEmpty();
    assertThat(attempts.finish()).isOne();
  }
}

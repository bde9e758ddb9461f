package dev.troupe.coordination.extension;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Job queues and rate limits under Poisson arrivals, on three nodes with the default settings. */
@Tag("slow")
@Tag("sweep")
class RandomLoadTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private static final int GOOD_JOBS = Integer.getInteger("troupe.jobs", 1_000);

  private static Simulation start(Consumer<CoordinationService> setUp) {
    return Simulation.seeded(1)
        .config("troupe.voters = " + NODES)
        .nodes(
            3,
            node ->
                Behaviors.setup(
                    context -> {
                      setUp.accept(CoordinationService.get(context.getSystem()));
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(ofSeconds(5));
  }

  private static void arrive(
      Simulation sim,
      List<String> nodes,
      int count,
      double perSecond,
      BiConsumer<CoordinationService, Integer> call) {
    var random = new SplittableRandom(1);
    IntStream.range(0, count)
        .forEach(
            i -> {
              sim.node(nodes.get(random.nextInt(nodes.size())))
                  .call("request", system -> call.accept(CoordinationService.get(system), i));
              sim.runFor(Duration.ofNanos((long) (random.nextExponential() / perSecond * 1e9)));
            });
  }

  /**
   * Good jobs take 100 ms and arrive at ten per second. Each eleventh arrival is poison, if any.
   */
  private static long medianMillis(
      UnaryOperator<JobQueue<Integer>> options, Optional<CompletionStage<Void>> poison) {
    var enqueued = new TreeMap<Integer, Runnable>();
    var latencies = new ArrayList<Long>();
    Function<CoordinationService, JobQueue<Integer>> queue =
        it -> options.apply(it.jobQueue("q", Integer.class));
    try (var sim =
        start(
            it ->
                queue
                    .apply(it)
                    .handle(
                        job -> {
                          Thread.sleep(100);
                          if (job.payload() % 11 == 0) {
                            poison.orElseThrow().toCompletableFuture().get();
                          }
                          enqueued.get(job.payload()).run();
                        }))) {
      arrive(
          sim,
          NODES,
          GOOD_JOBS * 11 / 10,
          11,
          (service, i) -> {
            Duration at = sim.time();
            enqueued.put(i, () -> latencies.add(sim.time().minus(at).toMillis()));
            if (i % 11 != 0 || poison.isPresent()) {
              queue.apply(service).enqueue(i);
            }
          });
      sim.eventually(ofSeconds(10), "all good jobs are done", () -> latencies.size() == GOOD_JOBS);
    }
    Collections.sort(latencies);
    return latencies.get(GOOD_JOBS / 2);
  }

  @Test
  void poisonJobsAtMostDoubleTheMedianLatency() {
    long alone = medianMillis(it -> it, Optional.empty());
    long failing = medianMillis(it -> it, Optional.of(failedStage(new AssertionError("poison"))));
    System.out.printf("Median latency: %d ms alone, %d ms among failing jobs%n", alone, failing);

    assertThat(failing).isLessThanOrEqualTo(2 * alone);
  }

  /** Not with the defaults: until its timeout, a job that hangs looks like one that is slow. */
  @Test
  void hangingJobsDelayNoOthersWithSparePermitsAndAShortTimeout() {
    long median =
        medianMillis(
            it -> it.withConcurrency(4).withTimeout(ofSeconds(5)),
            Optional.of(new CompletableFuture<>()));
    System.out.printf("Median latency: %d ms among hanging jobs%n", median);

    assertThat(median).as("twice the duration of a job").isLessThanOrEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"100, n1 n2 n3", "100, n1 n1 n1 n1 n1 n1 n1 n1 n2 n3", "30, n1 n2 n3"})
  void limiterAdmitsHalfItsLimitAndNeverMoreThanItsLimit(int limit, String nodes) {
    var admitted = new ArrayList<Double>();
    try (var sim = start(it -> it.rateLimiter("bank", limit))) {
      BiConsumer<CoordinationService, Integer> call =
          (service, i) -> {
            if (service.rateLimiter("bank", limit).tryAcquire()) {
              admitted.add(sim.time().toNanos() / 1e9);
            }
          };
      int calls = 100 * limit;
      arrive(sim, List.of(nodes.split(" ")), calls, limit / 2.0, call);
      System.out.printf("Limit %d: rejected %d of %d%n", limit, calls - admitted.size(), calls);
      assertThat(calls - admitted.size()).isLessThan(calls / 1_000);

      arrive(sim, List.of("n3"), 20 * limit, 5 * limit, call);
      arrive(sim, NODES, 50 * limit, 10 * limit, call);
    }
    double excess = 0;
    for (int i = 1; i < admitted.size(); i++) {
      excess = Math.max(0, excess - (admitted.get(i) - admitted.get(i - 1)) * limit) + 1;
      assertThat(excess)
          .as("the burst beyond the limit in any interval")
          .isLessThanOrEqualTo(limit);
    }
  }
}

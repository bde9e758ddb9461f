package dev.troupe.simulation.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeedRunnerTest {

  @Test
  void resultsKeepTheOrderOfSeedsThatCompleteOutOfOrder() {
    var third = new CompletableFuture<Void>();
    var results =
        run(
            LongStream.rangeClosed(1, 100),
            seed -> {
              if (seed == 1) {
                third.join();
              } else if (seed == 3) {
                third.complete(null);
              }
              return seed;
            });
    assertThat(results).isEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
  }

  @Test
  void noSeedStartsAfterTheTimeBudget() {
    var isOver = new AtomicBoolean();
    var seeds = LongStream.rangeClosed(1, 100).takeWhile(seed -> !isOver.get());
    assertThat(run(seeds, seed -> isOver.getAndSet(true))).hasSizeBetween(1, 2);
  }

  @Test
  void errorInASeedReachesTheCaller() {
    var error = new OutOfMemoryError();
    assertThatThrownBy(
            () ->
                run(
                    LongStream.of(1, 2),
                    seed -> {
                      throw error;
                    }))
        .hasCause(error);
  }

  private static <R> List<R> run(LongStream seeds, LongFunction<R> test) {
    var results = new ArrayList<R>();
    try (var runner = new SeedRunner<>(seeds.iterator(), 2, test)) {
      runner.forEach(results::add);
    }
    return results;
  }
}

package com.example.conformance;

import dev.troupe.scenarios.stage.SimulatedStage;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
@Tag("sweep")
class SimulatedLifeTest {

  /** The gate runs this form. */
  @Test
  void everyPatternStartsAndSurvivesARestore(@TempDir Path folder) {
    run(1, folder, Life.Event.RESTORE);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyPatternSurvivesTheWholeLife(long seed, @TempDir Path folder) {
    run(seed, folder, Life.Event.values());
  }

  /** A seed takes minutes, so further ones run only on request. */
  static LongStream seeds() {
    Long only = Long.getLong("troupe.seed");
    long first = Long.getLong("troupe.first-seed", 1);
    return only != null
        ? LongStream.of(only)
        : LongStream.range(first, first + Long.getLong("troupe.seeds", 1));
  }

  private static void run(long seed, Path folder, Life.Event... events) {
    Life.run(new Deployment(new SimulatedStage(), seed, Optional.empty()), seed, folder, events);
  }
}

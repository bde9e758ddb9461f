package com.example.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Sweep;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reproduces the defects that the property names, and prints how each one fails. */
@EnabledIfSystemProperty(named = Choices.DEFECTS, matches = ".+")
@ExtendWith(SilentLog.class)
class KnownDefectTest {
  /** A change of timing can move a race to another seed. */
  private static final int SEEDS = 10;

  @ParameterizedTest
  @MethodSource("com.example.market.Choices#exposedDefects")
  void sweepFinds(KnownDefect defect) {
    var failure =
        LongStream.range(defect.seed, defect.seed + SEEDS)
            .mapToObj(
                seed ->
                    Sweep.seeds(seed, seed)
                        .failures(it -> Run.check(Choices.of(it, defect.features, Set.of(defect)))))
            .flatMap(List::stream)
            .map(it -> it.getMessage().lines().findFirst().orElseThrow())
            .filter(defect.failure.asPredicate())
            .findFirst();

    assertThat(failure).as("%s. If it is fixed, delete its entry", defect).isPresent();
    System.out.println(defect + ": " + failure.orElseThrow());
  }
}

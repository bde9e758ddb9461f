package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.network.LinkSettings;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The choices of a swarm, its hostile input, and the checks that end its runs. */
class SwarmChoicesTest {

  private static Simulation three(long seed) {
    return Simulation.seeded(seed).nodes(3, node -> Behaviors.empty()).start();
  }

  @Test
  void choiceDependsOnlyOnTheSeedAndItsName() {
    Set<Integer> seen = new TreeSet<>();
    for (long seed = 1; seed <= 50; seed++) {
      Swarm busy = Swarm.of(seed);
      busy.enabled("other");
      busy.pick("limit", 1, 2, 3);
      assertThat(busy.between("size", 1, 4)).isEqualTo(Swarm.of(seed).between("size", 1, 4));
      seen.add(busy.between("size", 1, 4));
    }
    assertThat(seen).containsExactly(1, 2, 3, 4);
  }

  @Test
  void durationsCoverEachOrderOfMagnitude() {
    Duration min = Duration.ofMillis(10);
    Duration max = Duration.ofSeconds(10);
    var chosen =
        LongStream.range(0, 300).mapToObj(s -> Swarm.of(s).between("t", min, max)).toList();
    assertThat(chosen).allSatisfy(time -> assertThat(time).isBetween(min, max));
    assertThat(chosen).filteredOn(time -> time.toMillis() < 100).hasSizeBetween(70, 130);
    assertThatThrownBy(() -> Swarm.of(1).between("t", Duration.ZERO, max))
        .hasMessageContaining("give at least 1 ms");
  }

  @Test
  void latenciesVaryBySeedAndLossIsKept() {
    var links = new TreeSet<Long>();
    var disks = new TreeSet<Long>();
    for (long seed = 1; seed <= 20; seed++) {
      var lossy = Simulation.seeded(seed).links(LinkSettings.LOCAL_NETWORK.withLoss(0.1));
      var world = Swarm.of(seed).varyTiming(lossy);
      assertThat(world.links.loss()).isEqualTo(0.1);
      links.add(world.links.latency().nanos(new SplittableRandom(1)));
      disks.add(world.disks.force().nanos(new SplittableRandom(1)));
    }
    assertThat(links.last()).isGreaterThan(10 * links.first());
    assertThat(disks.last()).isGreaterThan(10 * disks.first());
  }

  @Test
  void excludedFeatureIsNeverEnabled() {
    assertThat(LongStream.range(0, 200).filter(s -> Swarm.of(s).enabled("a")).count())
        .isBetween(70L, 130L);
    assertThat(LongStream.range(0, 200)).noneMatch(s -> Swarm.of(s).without("a").enabled("a"));
  }

  @Test
  void powerCutIsExcludedByEitherOfItsNames() {
    assertThat(Swarm.of(1).without("POWER_CUT").enabled(Fault.POWER_CUT.name(), 1)).isFalse();
    assertThat(Swarm.of(1).without("CRASH").enabled(Fault.POWER_CUT.name(), 1)).isFalse();
  }

  @Test
  void eachSeedInjectsOnlySomeOfTheFaults() {
    Coverage coverage =
        Sweep.seeds(1, 20)
            .run(
                seed -> {
                  try (Simulation sim = three(seed)) {
                    Swarm.of(seed)
                        .without("KILL")
                        .injectFaults(
                            sim,
                            Nemesis.chaos().with(Fault.PAUSE, Fault.KILL),
                            EnumSet.of(EnvironmentFault.EMPTY_DISK));
                    sim.runUntilFaultsEnd();
                  }
                });
    assertThat(coverage.reachedIn("pause")).isBetween(2, 15);
    assertThat(coverage.reachedIn("EMPTY_DISK")).isBetween(2, 15);
    assertThat(coverage.reachedIn("kill")).isZero();
  }

  @Test
  void clusterFaultsAreNotChosenWithoutACluster() {
    var nemesis = Nemesis.chaos().with(Fault.PAUSE, Fault.ROLLING_RESTART);
    for (long seed = 1; seed <= 20; seed++) {
      try (Simulation sim = three(seed)) {
        Swarm swarm = Swarm.of(seed);
        swarm.injectFaults(sim, nemesis, Set.of());
        assertThat(swarm.toString()).doesNotContain("ROLLING_RESTART");
      }
    }
  }

  @Test
  void failureListsTheChoices() {
    assertThatThrownBy(
            () ->
                Sweep.seeds(1, 1)
                    .run(
                        seed -> {
                          Swarm swarm = Swarm.of(seed);
                          swarm.enabled("long-keys", 1);
                          assertThat(swarm.pick("page size", 2)).isZero();
                        }))
        .hasMessageContaining("Enabled: [long-keys]; chosen: {page size=2}");
  }

  @Test
  void misspeltExclusionFailsTheSweep() {
    Runnable sweep = () -> Sweep.seeds(1, 1).run(seed -> Swarm.of(seed).enabled("long-keys"));
    try {
      System.setProperty("troupe.swarm.without", "BIT_ROT, long-keys");
      sweep.run();
      System.setProperty("troupe.swarm.without", "BIT_ROT,long-key");
      assertThatThrownBy(sweep::run)
          .hasMessageContainingAll("names [long-key]", "one of [long-keys]");
    } finally {
      System.clearProperty("troupe.swarm.without");
    }
  }

  @Test
  void hostileInputReachesBothSidesOfEachLimit() {
    HostileInput input = Swarm.of(1).input("keys");
    Set<Integer> lengths = new TreeSet<>();
    Set<Duration> durations = new TreeSet<>();
    for (int i = 0; i < 500; i++) {
      lengths.add(input.string(100).length());
      durations.add(input.duration(Duration.ofSeconds(1)));
    }
    assertThat(lengths).contains(0, 99, 100, 101, 50_001);
    assertThat(durations).contains(Duration.ZERO, Duration.ofMillis(1001), Duration.ofDays(365));
    assertThat(Set.copyOf(HostileInput.similarKeys(30_000))).hasSize(30_000);
  }

  @Test
  void healthMustReturnForAllChecksAtOnce() {
    try (Simulation sim = three(1)) {
      sim.healthCheck("after 2 s", () -> sim.time().toSeconds() >= 2);
      sim.healthCheck("in odd seconds", () -> sim.time().toSeconds() % 2 == 1);
      assertThat(sim.awaitHealth(Duration.ofSeconds(5)).time()).isEqualTo(Duration.ofSeconds(3));
      sim.healthCheck("never", () -> false);
      assertThatThrownBy(() -> sim.awaitHealth(Duration.ofSeconds(2)))
          .hasMessageContaining("did not return within PT2S; still false: [never]");
    }
  }

  @Test
  void diskUseAboveItsLimitNamesTheNode() {
    var world =
        Simulation.seeded(1).node("n1", n -> Counter.create(n, Counter.Answers.WHEN_PERSISTED));
    try (Simulation sim = world.start()) {
      sim.runFor(Duration.ofSeconds(1)).awaitDiskUseWithin(Duration.ZERO, node -> 1 << 20);
      assertThatThrownBy(() -> sim.awaitDiskUseWithin(Duration.ofSeconds(1), node -> 0))
          .hasMessageFindingMatch("n1 uses \\d+ bytes, limit 0");
    }
  }
}

package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A sweep shrinks, explains and replays its failures. */
@Isolated("sets system properties")
class ExplainedSweepTest {

  private static final String MARKUP = "<script>";

  @TempDir private Path folder;
  private final List<String> properties = new ArrayList<>();
  private final List<String> hashes = new ArrayList<>();

  private void set(String property, String value) {
    properties.add(property);
    System.setProperty(property, value);
  }

  @AfterEach
  void clearProperties() {
    properties.forEach(System::clearProperty);
  }

  private static Behavior<String> greeter(List<String> greeted, String node) {
    return Behaviors.setup(
        context -> {
          context.getSelf().tell(MARKUP);
          return Behaviors.receiveMessage(
              greeting -> {
                greeted.add(node);
                return Behaviors.same();
              });
        });
  }

  /** Fails when n2 has restarted twice. */
  private void restarts(long seed) {
    List<String> greeted = new ArrayList<>();
    var world = Simulation.seeded(seed).nodes(3, node -> greeter(greeted, node.id().name()));
    try (var sim = world.start()) {
      sim.always(
          "n2 starts at most twice", () -> greeted.stream().filter("n2"::equals).count() < 3);
      sim.nemesis(
          Nemesis.chaos().with(Fault.KILL, Fault.PARTITION).until(Duration.ofMinutes(5)),
          EnumSet.of(EnvironmentFault.DISK_FILLS));
      try {
        sim.runFor(Duration.ofMinutes(5));
      } finally {
        hashes.add(sim.trace().hash());
      }
    }
  }

  private String failureOf(LongConsumer test) {
    return catchThrowable(() -> Sweep.seeds(1, 1).explainedIn(folder).run(test)).getMessage();
  }

  @Tag("slow")
  @Test
  void faultsAreShrunkAndThePrintedFlagsReplayExactlyThatRun() {
    String text = failureOf(this::restarts);
    assertThat(text)
        .containsPattern("Faults \\(2 of the seed's \\d\\d+\\):\\R(  KILL-.* n2 .*\\R){2}");
    String shrunk = hashes.getLast();
    hashes.clear();
    set("troupe.seed", "1");
    set("troupe.faults", text.replaceAll("(?s).*-Dtroupe.faults=(\\S+) .*", "$1"));
    assertThat(failureOf(this::restarts))
        .isEqualTo(text.replaceFirst("Faults \\(.*\\)", "Faults of this replay"));
    assertThat(hashes).containsExactly(shrunk);
  }

  @Test
  void recordingWithAllFaultsHasTheOriginalTrace() {
    set("troupe.shrink-runs", "0");
    assertThat(failureOf(this::restarts)).contains("raise -Dtroupe.shrink-runs");
    assertThat(hashes).hasSize(2).containsOnly(hashes.getFirst());
  }

  @Test
  void timelineMarksTheChainAndEscapesValues() throws IOException {
    set("troupe.shrink-runs", "0");
    assertThat(failureOf(this::restarts)).contains("* guardian@n2 sends \"" + MARKUP);
    assertThat(Files.readString(folder.resolve("seed-1.html")))
        .containsPattern(
            "<tr [^>]*class=\"chain\">((?!<tr).)*guardian@n2 sends &quot;&lt;script&gt;")
        .contains("class=\"band crash\"", "class=\"band cut\"")
        .doesNotContain(MARKUP);
  }

  @Test
  void unwritableTimelineDoesNotHideTheFailure() throws IOException {
    set("troupe.shrink-runs", "0");
    folder = Files.createFile(folder.resolve("a-file"));
    assertThat(failureOf(this::restarts)).contains("is broken", "could not be written to");
  }

  @Test
  void switchTurnsExplanationsOff() {
    set("troupe.explain", "off");
    assertThat(failureOf(this::restarts)).contains("The last steps:");
    assertThat(hashes).hasSize(1);
  }

  @Test
  void failureThatDoesNotRecurIsReportedAsSuch() {
    LongConsumer failsOnce =
        seed -> {
          try (var sim = Simulation.seeded(seed).nodes(1, node -> Behaviors.empty()).start()) {
            hashes.add(sim.trace().hash());
            assertThat(hashes).hasSizeGreaterThan(1);
          }
        };
    assertThat(failureOf(failsOnce)).contains("a replay did not fail in the same way");
  }

  @Test
  void anotherFailureOrAnEndlessWaitIsNotTakenForTheOriginal() {
    LongConsumer waitsForAKill =
        seed -> {
          try (var sim = Simulation.seeded(seed).nodes(3, node -> Behaviors.empty()).start()) {
            sim.nemesis(Nemesis.chaos().with(Fault.KILL));
            sim.runFor(Duration.ofSeconds(30));
            while (sim.timesReached("kill") == 0) {
              sim.runFor(Duration.ofSeconds(1));
            }
            assertThat(sim.timesReached("kill")).as("another failure").isGreaterThan(1);
            assertThat(sim.timesReached("kill")).as("the original").isZero();
          }
        };
    assertThat(failureOf(waitsForAKill)).contains("the original", "Faults (2 of");
  }

  @Test
  void anotherCallOfTheSameAssertingMethodIsNotTakenForTheOriginal() {
    LongConsumer needsOneKill =
        seed -> {
          try (var sim = Simulation.seeded(seed).nodes(3, node -> Behaviors.empty()).start()) {
            sim.nemesis(Nemesis.chaos().with(Fault.KILL)).runUntilFaultsEnd();
            require("another failure", sim.timesReached("kill") > 0);
            require("the original", false);
          }
        };
    assertThat(failureOf(needsOneKill)).contains("the original", "Faults (1 of");
  }

  private static void require(String name, boolean condition) {
    assertThat(condition).as(name).isTrue();
  }

  @Test
  void deploymentKeepsItsTimeWhenEarlierOnesAreLeftOut() {
    List<Duration> lastVolumeLost = new ArrayList<>();
    LongConsumer losesAVolumeLate =
        seed -> {
          try (var sim =
              Simulation.seeded(seed)
                  .nodes(1, node -> Behaviors.empty())
                  .maxDamagedNodes(1)
                  .start()) {
            Orchestrator.of(sim)
                .inject(Duration.ofMinutes(1), Duration.ofHours(1), DeploymentFault.LOST_VOLUME);
            long early = sim.runFor(Duration.ofMinutes(10)).timesReached("lost-volume");
            if (sim.runUntil(Duration.ofHours(1), () -> sim.timesReached("lost-volume") > early)) {
              lastVolumeLost.add(sim.time());
              throw new AssertionError("a volume is lost");
            }
          }
        };
    assertThat(failureOf(losesAVolumeLate)).contains("Faults (1 of", "returns with an empty disk");
    assertThat(lastVolumeLost).containsOnly(lastVolumeLost.getFirst());
  }

  @Test
  void replayCommandRepeatsTheFlagsThatChangeTheRun() {
    set("troupe.shrink-runs", "0");
    set("troupe.swarm.without", "PAUSE,long keys");
    assertThat(failureOf(this::restarts))
        .containsPattern("-Dtroupe.seed=1 \\S+ -Dtroupe.swarm.without='PAUSE,long keys'");
  }

  @Test
  void mistypedSeedIsRejected() {
    set("troupe.seed", "17,");
    assertThat(failureOf(this::restarts)).contains("-Dtroupe.seed=17, is not a seed");
  }

  @Test
  void replayWithAnUnknownFaultOrWithoutASeedIsRejected() {
    set("troupe.faults", "KILL-999");
    assertThat(failureOf(this::restarts)).contains("add -Dtroupe.seed=N");
    set("troupe.seed", "1");
    assertThat(failureOf(this::restarts)).contains("names [KILL-999], which seed 1 does not have");
  }

  /** Returns how many of 100 calls took the rare path. */
  private static long rarePaths(long seed) {
    try (var sim = Simulation.seeded(seed).nodes(1, node -> Behaviors.empty()).start()) {
      for (int i = 0; i < 100; i++) {
        sim.node("n1").call("pay", system -> Simulation.sometimes("card declined"));
      }
      return sim.runFor(Duration.ofSeconds(1)).timesReached("card declined");
    }
  }

  @Test
  void rarePathIsTakenInSomeSeedsAndShrunkLikeAFault() {
    assertThat(Simulation.sometimes("card declined", 1)).as("outside a simulation").isFalse();
    long[] taken = LongStream.rangeClosed(1, 8).map(ExplainedSweepTest::rarePaths).toArray();
    assertThat(LongStream.of(taken)).contains(0L).anyMatch(it -> it > 0).allMatch(it -> it < 25);
    assertThatThrownBy(
            () ->
                Sweep.seeds(1, 8)
                    .explainedIn(folder)
                    .run(seed -> assertThat(rarePaths(seed)).isZero()))
        .hasMessageContaining("Faults (1 of")
        .hasMessageContaining("the rare path 'card declined' is taken on n1");
  }

  @Test
  void seedsRunAtTheSameTimeAndTheLowestFailingOneIsReported() {
    set("troupe.threads", "2");
    var laterSeedFailed = new CountDownLatch(1);
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    LongConsumer test =
        seed -> {
          threads.add(Thread.currentThread());
          if (seed == 1) {
            await(laterSeedFailed);
          } else if (seed == 3) {
            laterSeedFailed.countDown();
          }
          throw new AssertionError("fails");
        };
    assertThatThrownBy(() -> Sweep.seeds(1, 50).run(test)).hasMessageStartingWith("seed 1: ");
    assertThat(threads).hasSize(2);
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}

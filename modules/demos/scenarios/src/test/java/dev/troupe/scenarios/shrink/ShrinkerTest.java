package dev.troupe.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Target;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.PlantedBug;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.ScriptsTest;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sweep")
class ShrinkerTest {

  /** Seeds that draw a dozen faults are rare, and few of them meet the bug: one is a little on. */
  private static final long FIRST = 1700;

  /** More would make it a little smaller yet. */
  private static final int MAX_PLAYS = 90;

  private final Stage stage = SimulatedStage.fast();
  private final Script script = Scripts.named("zombie-leader", ScriptsTest.FOLDER);

  private Script drawn(long seed) {
    return JobRegistry.swarmed(script.withFaults(List.of()), seed);
  }

  @Tag("slow")
  @Test
  void dozenFaultsBecomeTheOneThatMatters() {
    Trial trial = PlantedBug.trial(stage);
    long seed =
        LongStream.range(FIRST, FIRST + 2000)
            .filter(it -> drawn(it).faults().size() >= 12)
            .filter(it -> !trial.play(drawn(it), it).broken().isEmpty())
            .findFirst()
            .orElseThrow();
    var told = new ArrayList<String>();
    Shrunk shrunk = Shrinker.shrink(drawn(seed), seed, trial, MAX_PLAYS, told::add).orElseThrow();

    assertThat(shrunk.from().faults()).isGreaterThanOrEqualTo(12);
    assertThat(shrunk.to().faults()).isBetween(1, 3);
    assertThat(shrunk.to().turns()).isLessThan(shrunk.from().turns() / 2);
    assertThat(shrunk.to().clients()).isLessThan(shrunk.from().clients());
    assertThat(shrunk.to().lasted()).isLessThan(shrunk.from().lasted());
    assertThat(shrunk.plays()).isLessThanOrEqualTo(MAX_PLAYS);
    assertThat(told).first().asString().contains(shrunk.from().text());
    assertThat(told).last().asString().contains(shrunk.to().text());
    Script small = shrunk.script();
    assertThat(trial.play(small, shrunk.seed()).broken()).contains(shrunk.check());
    assertThat(Trial.ofPattern(stage).play(small, shrunk.seed()).broken())
        .as("without the bug")
        .isEmpty();
    for (Fault fault : small.faults()) {
      var others = new ArrayList<>(small.faults());
      others.remove(fault);
      assertThat(trial.play(small.withFaults(others), shrunk.seed()).broken())
          .as("without %s", fault.text())
          .isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void passingRunIsNotShrunk() {
    assertThat(Shrinker.shrink(script, 1, Trial.ofPattern(stage), 10, line -> {})).isEmpty();
  }

  @Test
  void clockJumpsNoFurtherThanTheFailureNeeds() {
    Trial trial =
        (it, seed) ->
            new Trial.Seen(
                it.faults().stream().anyMatch(ShrinkerTest::goesBackByASecond)
                    ? List.of("some-check")
                    : List.of(),
                Duration.ofSeconds(10));
    var all = new Target.Role("all");
    var at = new Fault.At(Duration.ofSeconds(3));
    var jump = new Fault.OnNodes(all, new ClockJump(Duration.ofSeconds(-30)));
    var drift = new Fault.OnNodes(new Target.Node(3), new ClockDrift(1.05));
    var clocks =
        script.withFaults(
            List.of(
                new Fault(at, jump, Optional.empty(), 0),
                new Fault(at, drift, Optional.of(Duration.ofSeconds(5)), 0)));
    Shrunk shrunk = Shrinker.shrink(clocks, 1, trial, 1000, line -> {}).orElseThrow();
    assertThat(shrunk.script().faults())
        .extracting(Fault::action)
        .singleElement()
        .isInstanceOfSatisfying(
            Fault.OnNodes.class,
            left -> {
              assertThat(left.target()).isEqualTo(new Target.Role("leader"));
              assertThat(((ClockJump) left.fault()).by())
                  .isBetween(Duration.ofMillis(-1_400), Duration.ofSeconds(-1));
            });
  }

  private static boolean goesBackByASecond(Fault fault) {
    return fault.action() instanceof Fault.OnNodes(var target, ClockJump(var by))
        && by.compareTo(Duration.ofSeconds(-1)) <= 0;
  }

  @Test
  void eachPartIsLeftOutThatTheFailureDoesNotNeed() {
    // Fails when node-2 crashes and somebody asks at turn 7, whatever else there is.
    Trial trial =
        (it, seed) ->
            new Trial.Seen(
                it.faults().stream().anyMatch(f -> f.text().startsWith("crash node-2"))
                        && it.workload().numbers("turns").map(t -> t.contains(7)).orElse(true)
                    ? List.of("some-check")
                    : List.of(),
                Duration.ofSeconds(10));
    long seed =
        LongStream.range(1, 1000)
            .filter(it -> !trial.play(drawn(it), it).broken().isEmpty())
            .findFirst()
            .orElseThrow();
    Shrunk shrunk = Shrinker.shrink(drawn(seed), seed, trial, 1000, line -> {}).orElseThrow();
    assertThat(shrunk.script().faults())
        .singleElement()
        .satisfies(
            fault -> {
              assertThat(fault.trigger()).isInstanceOf(Fault.When.class);
              assertThat(fault.lasts())
                  .hasValueSatisfying(t -> assertThat(t).isLessThan(Duration.ofMillis(20)));
            });
    assertThat(shrunk.script().nodes()).isEqualTo(2);
    assertThat(shrunk.script().workload().numbers("turns")).contains(List.of(7));
    assertThat(shrunk.to().clients()).isEqualTo(1);
    assertThat(shrunk.check()).isEqualTo("some-check");
  }
}

package dev.troupe.coordination.extension;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.jobs.Job;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sweep")
class ScheduleTest {
  private String cron = "*/10 * * * * *";
  private Instant start;

  private Simulation cluster(long seed) {
    var sim =
        Simulation.seeded(seed)
            .config(Nodes.SETTINGS)
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          var queue =
                              CoordinationService.get(context.getSystem())
                                  .jobQueue("reports", String.class);
                          if (!cron.isEmpty()) {
                            queue.schedule("sales", cron, ZoneOffset.UTC, Instant::toString);
                          }
                          return Behaviors.empty();
                        }))
            .start();
    start = sim.node("n1").wall().now().plusSeconds(30).truncatedTo(ChronoUnit.MINUTES);
    return sim;
  }

  /** Returns the second of each job's tick. The queue has no worker. */
  private List<Integer> enqueued(Simulation sim) {
    var page =
        (Job.Page) Nodes.await(sim, "n1", it -> it.ask(new Job.Browse("reports", false, 0, 100)));
    return page.jobs().stream()
        .map(it -> (int) Duration.between(start, Instant.parse(it.payload())).toSeconds())
        .toList();
  }

  private void redeploy(Simulation sim, String other, int downSeconds) {
    cron = other;
    sim.nodes().forEach(SimulatedNode::kill);
    sim.runFor(ofSeconds(downSeconds)).nodes().forEach(SimulatedNode::restart);
  }

  @Tag("slow")
  @SimulationTest(seeds = 3)
  void eachTickIsEnqueuedOnceWhileNodesCrash(long seed) {
    try (var sim = cluster(seed)) {
      for (int i = 0; i < 6; i++) {
        var node = sim.runFor(ofMillis(10_001)).node("n" + (1 + i % 3));
        node.crash();
        node.restart();
      }
      assertThat(enqueued(sim.runFor(ofSeconds(7)))).containsExactly(10, 20, 30, 40, 50, 60);
    }
  }

  @Test
  void scheduleWhoseKeyWasDeletedBeginsWithItsNextTick() {
    try (var sim = cluster(1).runFor(ofSeconds(15))) {
      String original = cron;
      redeploy(sim, "", 1);
      Nodes.await(
          sim.runFor(ofSeconds(15)),
          "n1",
          it -> it.keys(String.class).delete("troupe/schedules/reports/sales"));
      redeploy(sim, original, 1);
      assertThat(enqueued(sim.runFor(ofSeconds(12)))).containsExactly(10, 40);
    }
  }

  @Test
  void onlyTheLatestMissedTickIsEnqueued() {
    try (var sim = cluster(1).runFor(ofSeconds(15))) {
      redeploy(sim, cron, 3_597);
      assertThat(enqueued(sim.runFor(ofSeconds(12)))).containsExactly(10, 3_610, 3_620);
    }
  }

  @Test
  void changedScheduleBeginsWithItsNextTickAndARemovedOneStops() {
    try (var sim = cluster(1).runFor(ofSeconds(15))) {
      redeploy(sim, "12,32 * * * * *", 1);
      redeploy(sim.runFor(ofSeconds(20)), "", 1);
      assertThat(enqueued(sim.runFor(ofSeconds(40)))).containsExactly(10, 32);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"365, 20", "-365, 20", "365, 150", "-365, 150"})
  void wrongClockNeitherAddsNorSuppressesATick(int days, int seconds) {
    try (var sim = cluster(1).runFor(ofSeconds(15))) {
      sim.node("n2").clocks().jump(ofDays(days));
      sim.runFor(ofSeconds(seconds)).node("n2").clocks().jump(ofDays(-days));

      var all = enqueued(sim.runFor(ofSeconds(160 - seconds)));
      assertThat(all).isEqualTo(IntStream.rangeClosed(1, 17).mapToObj(it -> it * 10).toList());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "30 2 * * *, 2026-03-29, 01:00",
    "30 2 * * *, 2026-10-25, 00:30",
    "30 1-3 * * *, 2026-03-29, 00:30 01:00 01:30",
    "0 2-3 * * *, 2026-03-29, 01:00",
    "0 2-3 * * *, 2026-10-25, 00:00 02:00",
    "30 * * * *, 2026-03-29, 00:30 01:30 02:30",
    "30 * * * *, 2026-10-25, 00:30 01:30 02:30",
    "0 3 29 2 *, 2028-02-29, 02:00",
    "0 0 3 L * *, 2026-04-30, 01:00",
    "0 3 * * SUN-THU, 2026-05-31, 01:00",
    "0 0 3 * * FRI-SUN, 2026-05-31, 01:00",
    "0 3 * * MON, 2026-06-01, 01:00"
  })
  void ticksInBerlinFollowTheRulesForDaylightSaving(String expression, String day, String utc) {
    var midnight = Instant.parse(day + "T00:00:00Z");
    var schedule = CronSchedule.parse(expression, ZoneId.of("Europe/Berlin"));
    var found = new ArrayList<String>();
    for (int minute = 0; minute < 180; minute += 5) {
      var now = midnight.plus(ofMinutes(minute));
      if (!schedule.latest(now).equals(schedule.latest(now.minus(ofMinutes(5))))) {
        assertThat(schedule.latest(now)).isEqualTo(now);
        found.add(now.toString().substring(11, 16));
      }
    }
    assertThat(String.join(" ", found)).isEqualTo(utc);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*/15 9-17 * * 1-5",
        "0 0 31 * *",
        "0 0 1 */3 *",
        "5 4 13 * 5",
        "0 0 * * 0",
        "*/7 * * * * *",
        "0 0 12 * 1,7 SUN",
        "59 23 31 12 *",
        "0 0 9 ? * 2#1"
      })
  void latestTickAgreesWithTheNextOne(String expression) {
    var tick = Instant.parse("2026-01-01T00:00:00Z");
    var schedule = CronSchedule.parse(expression, ZoneOffset.UTC);
    tick = schedule.latest(tick);
    for (int i = 0; i < 40; i++) {
      var gap = schedule.untilNext(tick);
      assertThat(
              Stream.of(tick, tick.plus(gap.dividedBy(2)), tick.plus(gap).minusMillis(1))
                  .map(schedule::latest))
          .containsOnly(tick);
      tick = tick.plus(gap);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "daily", "60 * * * *", "0 0 30 2 *", "0 0 22-2 * * *", "0 0 0 1 NOV-FEB *"})
  void invalidExpressionIsRejected(String expression) {
    assertThatThrownBy(() -> CronSchedule.parse(expression, ZoneOffset.UTC))
        .hasMessageStartingWith("Invalid cron expression");
  }

  @Test
  void historyIsBoundedAndKeepsEveryTick() {
    var ticks =
        IntStream.range(0, 100).mapToObj(it -> Instant.ofEpochSecond(it * 37 % 100 * 10)).toList();
    var history = new TickHistory("", Instant.EPOCH, List.of());
    for (Instant tick : ticks) {
      history = history.plus(new TickHistory.Range(tick.minusSeconds(1), tick));
    }
    assertThat(history.ranges()).hasSize(16);
    assertThat(ticks).allMatch(history::contains);
  }

  @ParameterizedTest
  @CsvSource({"0 45 5 ? * 2-6, 3", "0 45 5 ? * TUE-SAT, 0"})
  void eachNodeWarnsOfALineThatQuartzReadsDifferently(String expression, int warnings) {
    cron = expression;
    try (var sim = cluster(1).runFor(ofSeconds(1))) {
      assertThat(sim.log())
          .filteredOn(it -> it.contains("Quartz"))
          .hasSize(warnings)
          .allMatch(it -> it.matches(".*reports/sales.*next runs are \\w{3} \\S+ 05:45:00.*"));
    }
  }
}

package dev.troupe.harness.run;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.AppliedFault;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Fault.At;
import dev.troupe.harness.script.Fault.When;
import dev.troupe.harness.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Injects a script's faults when their triggers fire, and heals them. */
final class FaultPlan {

  /** How long to wait for a trace point, after the last timed fault. */
  static final Duration POINT_AT_MOST = Duration.ofSeconds(60);

  /** Extra time for crashing and starting nodes. */
  private static final Duration SLACK = Duration.ofSeconds(5);

  private final World world;
  private final Leader leader;
  private final Consumer<String> progress;
  private final List<ScheduledFault> strikes;
  private final Map<String, Integer> seen = new LinkedHashMap<>();
  private final List<AppliedFault> applied = new ArrayList<>();
  private boolean begun;

  FaultPlan(World world, Leader leader, List<Fault> faults, Consumer<String> progress) {
    this.world = world;
    this.leader = leader;
    this.progress = progress;
    var targets = new Targets(world, leader);
    var damage = new ActiveFaults(world);
    this.strikes =
        faults.stream()
            .flatMap(fault -> ScheduledFault.of(fault, targets, damage).stream())
            .toList();
  }

  /** Marks the start of the workload, from which times and trace points are counted. */
  void begin() {
    begun = true;
    for (ScheduledFault strike : strikes) {
      if (strike.fault().trigger() instanceof At(var delay)) {
        world.after(delay.plus(strike.later()), () -> strike(strike, Optional.empty()));
      }
    }
  }

  void see(TraceEvent event) {
    if (!begun) {
      return;
    }
    int times = seen.merge(event.what(), 1, Integer::sum);
    for (ScheduledFault strike : strikes) {
      if (strike.fault().trigger() instanceof When(var point, var nth)
          && point.equals(event.what())
          && isMoment(strike, event, times - nth)) {
        var there = Optional.of(event.node());
        if (strike.later().isZero()) {
          strike(strike, there);
        } else {
          world.after(strike.later(), () -> strike(strike, there));
        }
      }
    }
  }

  /**
   * A fault that targets the leader waits for a later event if there is no leader: on a busy
   * machine, the node that reported the trace point may already have lost its lease.
   *
   * @param late how many occurrences ago the fault was due
   */
  private boolean isMoment(ScheduledFault strike, TraceEvent event, int late) {
    return strike.needsLeader() ? late >= 0 && leader.isPresentAt(event) : late == 0;
  }

  /** Returns whether every fault has been healed or missed. */
  boolean over() {
    for (ScheduledFault strike : strikes) { // no stream: called at every step of a simulation
      if (!strike.over()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the time limit of the fault phase, so that a missing trace point cannot block the run.
   */
  Duration atMost() {
    Duration timed = Duration.ZERO;
    Duration awaited = Duration.ZERO;
    for (ScheduledFault strike : strikes) {
      Duration lasts = strike.later().plus(strike.fault().lasts().orElse(Duration.ZERO));
      switch (strike.fault().trigger()) {
        case At(var delay) -> {
          Duration end = delay.plus(lasts);
          timed = end.compareTo(timed) > 0 ? end : timed;
        }
        // One trace point may be a consequence of another fault, so their times add up.
        case When when -> awaited = (awaited.isZero() ? POINT_AT_MOST : awaited).plus(lasts);
      }
    }
    return timed.plus(awaited).plus(SLACK);
  }

  /** Ends the fault phase: heals the active faults and cancels the others. */
  void end() {
    for (ScheduledFault strike : strikes) {
      if (strike.over()) {
        continue;
      }
      boolean struck = strike.holds();
      heal(strike);
      strike.giveUp(
          struck
              ? "it was healed only when the fault phase timed out"
              : neverStruck(strike.fault()));
      progress.accept("missed: " + sentence(strike));
    }
  }

  private String neverStruck(Fault fault) {
    return switch (fault.trigger()) {
      case At at -> "its time did not come";
      case When(var point, var nth) when seen.getOrDefault(point, 0) >= nth ->
          "the node that reported %s was no longer the leader".formatted(point);
      case When(var point, var nth) ->
          "%s was reported %d of %d times within %d s"
              .formatted(point, seen.getOrDefault(point, 0), nth, atMost().toSeconds());
    };
  }

  /** Returns one sentence for each fault that was not injected as scripted, with the reason. */
  List<String> unplayed() {
    return strikes.stream()
        .filter(strike -> !strike.shortfall().isEmpty())
        .map(FaultPlan::sentence)
        .toList();
  }

  /** Returns the injected faults, in the order in which they were healed. */
  List<AppliedFault> applied() {
    return applied;
  }

  private void strike(ScheduledFault strike, Optional<String> there) {
    if (!strike.waits()) {
      return;
    }
    strike.strike(world.now().toNanos(), there);
    if (!strike.shortfall().isEmpty()) {
      progress.accept("missed: " + sentence(strike));
    } else {
      progress.accept(strike.fault().text() + ": " + strike.hit());
    }
    if (strike.holds()) {
      strike
          .fault()
          .lasts()
          .ifPresentOrElse(time -> world.after(time, () -> heal(strike)), () -> heal(strike));
    }
  }

  private void heal(ScheduledFault strike) {
    if (!strike.holds()) {
      return;
    }
    if (strike.fault().lasts().isPresent()) {
      progress.accept("healed: " + strike.fault().text());
    }
    applied.addAll(strike.heal(world.now().toNanos()));
  }

  private static String sentence(ScheduledFault strike) {
    return strike.fault().text() + ": " + strike.shortfall();
  }
}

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
  static final Duration TRACE_POINT_TIMEOUT = Duration.ofSeconds(60);

  /** Extra time for crashing and starting nodes. */
  private static final Duration SLACK = Duration.ofSeconds(5);

  private final World world;
  private final Leader leader;
  private final Consumer<String> progress;
  private final List<ScheduledFault> injections;
  private final Map<String, Integer> seen = new LinkedHashMap<>();
  private final List<AppliedFault> applied = new ArrayList<>();
  private boolean begun;

  FaultPlan(World world, Leader leader, List<Fault> faults, Consumer<String> progress) {
    this.world = world;
    this.leader = leader;
    this.progress = progress;
    var targets = new Targets(world, leader);
    var active = new ActiveFaults(world);
    this.injections =
        faults.stream()
            .flatMap(fault -> ScheduledFault.of(fault, targets, active).stream())
            .toList();
  }

  /** Marks the start of the workload, from which times and trace points are counted. */
  void begin() {
    begun = true;
    for (ScheduledFault inject : injections) {
      if (inject.fault().trigger() instanceof At(var delay)) {
        world.after(delay.plus(inject.later()), () -> inject(inject, Optional.empty()));
      }
    }
  }

  void see(TraceEvent event) {
    if (!begun) {
      return;
    }
    int times = seen.merge(event.what(), 1, Integer::sum);
    for (ScheduledFault inject : injections) {
      if (inject.fault().trigger() instanceof When(var point, var nth)
          && point.equals(event.what())
          && isDue(inject, event, times - nth)) {
        var there = Optional.of(event.node());
        if (inject.later().isZero()) {
          inject(inject, there);
        } else {
          world.after(inject.later(), () -> inject(inject, there));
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
  private boolean isDue(ScheduledFault inject, TraceEvent event, int late) {
    return inject.needsLeader() ? late >= 0 && leader.isPresentAt(event) : late == 0;
  }

  /** Returns whether every fault has been healed or missed. */
  boolean over() {
    for (ScheduledFault inject : injections) { // no stream: called at every step of a simulation
      if (!inject.over()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the time limit of the fault phase, so that a missing trace point cannot block the run.
   */
  Duration timeout() {
    Duration timed = Duration.ZERO;
    Duration awaited = Duration.ZERO;
    for (ScheduledFault inject : injections) {
      Duration lasts = inject.later().plus(inject.fault().lasts().orElse(Duration.ZERO));
      switch (inject.fault().trigger()) {
        case At(var delay) -> {
          Duration end = delay.plus(lasts);
          timed = end.compareTo(timed) > 0 ? end : timed;
        }
        // One trace point may be a consequence of another fault, so their times add up.
        case When when -> awaited = (awaited.isZero() ? TRACE_POINT_TIMEOUT : awaited).plus(lasts);
      }
    }
    return timed.plus(awaited).plus(SLACK);
  }

  /** Ends the fault phase: heals the active faults and cancels the others. */
  void end() {
    for (ScheduledFault inject : injections) {
      if (inject.over()) {
        continue;
      }
      boolean injected = inject.holds();
      heal(inject);
      inject.giveUp(
          injected
              ? "it was healed only when the fault phase timed out"
              : neverInjected(inject.fault()));
      progress.accept("missed: " + sentence(inject));
    }
  }

  private String neverInjected(Fault fault) {
    return switch (fault.trigger()) {
      case At at -> "its time did not come";
      case When(var point, var nth) when seen.getOrDefault(point, 0) >= nth ->
          "the node that reported %s was no longer the leader".formatted(point);
      case When(var point, var nth) ->
          "%s was reported %d of %d times within %d s"
              .formatted(point, seen.getOrDefault(point, 0), nth, timeout().toSeconds());
    };
  }

  /** Returns one sentence for each fault that was not injected as scripted, with the reason. */
  List<String> notInjected() {
    return injections.stream()
        .filter(inject -> !inject.shortfall().isEmpty())
        .map(FaultPlan::sentence)
        .toList();
  }

  /** Returns the injected faults, in the order in which they were healed. */
  List<AppliedFault> applied() {
    return applied;
  }

  private void inject(ScheduledFault inject, Optional<String> there) {
    if (!inject.waits()) {
      return;
    }
    inject.inject(world.now().toNanos(), there);
    if (!inject.shortfall().isEmpty()) {
      progress.accept("missed: " + sentence(inject));
    } else {
      progress.accept(inject.fault().text() + ": " + inject.hit());
    }
    if (inject.holds()) {
      inject
          .fault()
          .lasts()
          .ifPresentOrElse(time -> world.after(time, () -> heal(inject)), () -> heal(inject));
    }
  }

  private void heal(ScheduledFault inject) {
    if (!inject.holds()) {
      return;
    }
    if (inject.fault().lasts().isPresent()) {
      progress.accept("healed: " + inject.fault().text());
    }
    applied.addAll(inject.heal(world.now().toNanos()));
  }

  private static String sentence(ScheduledFault inject) {
    return inject.fault().text() + ": " + inject.shortfall();
  }
}

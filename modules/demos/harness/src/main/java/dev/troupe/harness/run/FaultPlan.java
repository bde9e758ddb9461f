package dev.troupe.harness.run;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.AppliedFault;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Fault.At;
import dev.troupe.harness.script.Fault.When;
import dev.troupe.harness.script.FaultKeyword;
import dev.troupe.harness.script.Target;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Injects a script's faults when their triggers fire, and heals them. */
final class FaultPlan {

  /** How long to wait for a trace point, after the last timed fault. */
  static final Duration TRACE_POINT_TIMEOUT = Duration.ofSeconds(60);

  /** Extra time for crashing and starting nodes. */
  private static final Duration SLACK = Duration.ofSeconds(5);

  private enum State {
    WAITING,
    ACTIVE,
    OVER
  }

  /**
   * @param to the receiver of a link; empty for a node
   */
  private record Hit(String from, String to, Runnable healing) {}

  private final World world;
  private final Targets targets;
  private final ActiveFaults active;
  private final Leader leader;
  private final Consumer<String> progress;
  private final List<Injection> injections = new ArrayList<>();
  private final Map<String, Integer> seen = new LinkedHashMap<>();
  private final List<AppliedFault> applied = new ArrayList<>();
  private boolean begun;
  private Duration begin = Duration.ZERO;

  FaultPlan(World world, Leader leader, List<Fault> faults, Consumer<String> progress) {
    this.world = world;
    this.leader = leader;
    this.progress = progress;
    this.targets = new Targets(world, leader);
    this.active = new ActiveFaults(world);
    faults.forEach(this::plan);
  }

  private void plan(Fault fault) {
    if (fault.action() instanceof Fault.Roll(int size, Duration every)) {
      List<String> nodes = targets.contenders();
      for (int from = 0; from < nodes.size(); from += size) {
        var batch = nodes.subList(from, Math.min(from + size, nodes.size()));
        injections.add(new Injection(fault, every.multipliedBy(from / size), batch));
      }
    } else {
      injections.add(new Injection(fault, Duration.ZERO, List.of()));
    }
  }

  /** Marks the start of the workload, from which times and trace points are counted. */
  void begin() {
    begun = true;
    begin = world.now();
    for (Injection injection : injections) {
      if (injection.fault.trigger() instanceof At(var delay)) {
        world.after(delay.plus(injection.later), () -> injection.begin(Optional.empty()));
      }
    }
  }

  void see(TraceEvent event) {
    if (!begun) {
      return;
    }
    int times = seen.merge(event.what(), 1, Integer::sum);
    for (Injection injection : injections) {
      if (injection.fault.trigger() instanceof When(var point, var nth)
          && point.equals(event.what())
          && isDue(injection, event, times - nth)) {
        var there = Optional.of(event.node());
        if (injection.later.isZero()) {
          injection.begin(there);
        } else {
          world.after(injection.later, () -> injection.begin(there));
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
  private boolean isDue(Injection injection, TraceEvent event, int late) {
    return injection.fault.needsLeader() ? late >= 0 && leader.isPresentAt(event) : late == 0;
  }

  /** Returns whether every fault has been healed or missed. */
  boolean over() {
    for (Injection injection : injections) { // no stream: called at every step of a simulation
      if (injection.state != State.OVER) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the time limit of the fault phase, so that a missing trace point cannot block the run.
   *
   * @param duration the script's duration, throughout which a trace point may occur
   */
  Duration timeout(Duration duration) {
    Duration timed = duration;
    Duration awaited = Duration.ZERO;
    for (Injection injection : injections) {
      Duration lasts = injection.later.plus(injection.fault.lasts().orElse(Duration.ZERO));
      switch (injection.fault.trigger()) {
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
    for (Injection injection : injections) {
      if (injection.state == State.ACTIVE) {
        injection.heal();
        injection.missed("it was healed only when the fault phase timed out");
      } else if (injection.state == State.WAITING) {
        injection.state = State.OVER;
        injection.missed(neverInjected(injection.fault));
      }
    }
  }

  private String neverInjected(Fault fault) {
    return switch (fault.trigger()) {
      case At at -> "its time did not come";
      case When(var point, var nth) when seen.getOrDefault(point, 0) >= nth ->
          "the node that reported %s was no longer the leader".formatted(point);
      case When(var point, var nth) ->
          "%s was reported %d of %d times within %d s"
              .formatted(
                  point, seen.getOrDefault(point, 0), nth, world.now().minus(begin).toSeconds());
    };
  }

  /** Returns one sentence for each fault that was not injected as scripted, with the reason. */
  List<String> notInjected() {
    return injections.stream().flatMap(it -> it.shortfall.stream()).toList();
  }

  /** Returns the injected faults, in the order in which they were healed. */
  List<AppliedFault> applied() {
    return applied;
  }

  /** One fault of the script, or one batch of a rolling restart. */
  private final class Injection {
    private final Fault fault;
    private final Duration later; // the delay between the trigger and the injection
    private final List<String> batch;
    private final List<Hit> hits = new ArrayList<>();
    private State state = State.WAITING;
    private Optional<String> shortfall = Optional.empty(); // why it was not injected as scripted
    private long startNanos;

    Injection(Fault fault, Duration later, List<String> batch) {
      this.fault = fault;
      this.later = later;
      this.batch = batch;
    }

    /**
     * @param there the node that reported the trace point; empty for a timed fault
     */
    void begin(Optional<String> there) {
      if (state != State.WAITING) {
        return;
      }
      startNanos = world.now().toNanos();
      try {
        inject(target -> targets.resolve(target, there));
        if (hits.isEmpty()) {
          missed(leader.now().isEmpty() ? "there is no leader at that moment" : "it meets nobody");
        } else {
          String receivers = names(Hit::to);
          progress.accept(
              fault.text()
                  + ": "
                  + names(Hit::from)
                  + (receivers.isEmpty() ? "" : " → " + receivers));
        }
      } catch (WorldException e) {
        missed(e.getMessage());
      }
      state = hits.isEmpty() ? State.OVER : State.ACTIVE;
      if (state == State.ACTIVE) {
        fault.lasts().ifPresentOrElse(time -> world.after(time, this::heal), this::heal);
      }
    }

    private void inject(Function<Target, List<String>> resolve) {
      switch (fault.action()) {
        case Fault.OnNodes(var target, var action) ->
            hit(resolve.apply(target), node -> active.inject(node, action));
        case Fault.Roll roll -> hit(batch, node -> active.inject(node, ProcessFault.CRASH));
        case Fault.Link link ->
            hit(resolve.apply(link.from()), resolve.apply(link.to()), link.rule());
        case Fault.Outage(var skipped) -> hit(world.nodes(), node -> active.outage(node, skipped));
        case Fault.Idle idle -> hit(world.nodes(), node -> active.idle());
      }
    }

    private void hit(List<String> nodes, Function<String, Runnable> injection) {
      nodes.forEach(node -> hits.add(new Hit(node, "", injection.apply(node))));
    }

    private void hit(List<String> senders, List<String> receivers, LinkRule rule) {
      for (String from : senders) {
        for (String to : receivers) {
          if (!from.equals(to)) {
            hits.add(new Hit(from, to, active.link(from, to, rule)));
          }
        }
      }
    }

    private String names(Function<Hit, String> end) {
      return hits.stream().map(end).distinct().collect(Collectors.joining(", "));
    }

    void heal() {
      if (state != State.ACTIVE) {
        return;
      }
      state = State.OVER;
      fault.lasts().ifPresent(time -> progress.accept("healed: " + fault.text()));
      long endNanos = world.now().toNanos();
      FaultKeyword kind = FaultKeyword.of(fault.action());
      for (Hit hit : hits) {
        hit.healing.run();
        applied.add(new AppliedFault(startNanos, endNanos, kind, hit.from, hit.to, fault.text()));
      }
    }

    void missed(String reason) {
      shortfall = Optional.of(fault.text() + ": " + reason);
      progress.accept("missed: " + shortfall.get());
    }
  }
}

package dev.troupe.harness.run;

import dev.troupe.harness.recording.AppliedFault;
import dev.troupe.harness.recording.AppliedFault.Kind;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Fault.Idle;
import dev.troupe.harness.script.Fault.Link;
import dev.troupe.harness.script.Fault.Outage;
import dev.troupe.harness.script.Fault.Roll;
import dev.troupe.harness.script.FaultKeyword;
import dev.troupe.harness.script.Target;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The state of one fault of a script, or of one batch of a rolling restart. */
final class ScheduledFault {

  private static final Target ALL = new Target.Role("all");

  private enum State {
    WAITING,
    HOLDING,
    OVER
  }

  private record Hit(String from, String to, Runnable healing) {}

  private final Fault fault;
  private final Duration later;
  private final List<String> batch;
  private final Targets targets;
  private final ActiveFaults active;
  private final List<Hit> hits = new ArrayList<>();
  private State state = State.WAITING;
  private String shortfall = "";
  private long startNanos;

  private ScheduledFault(
      Fault fault, Duration later, List<String> batch, Targets targets, ActiveFaults active) {
    this.fault = fault;
    this.later = later;
    this.batch = batch;
    this.targets = targets;
    this.active = active;
  }

  /** Returns one instance for a fault, or one per batch for a rolling restart. */
  static List<ScheduledFault> of(Fault fault, Targets targets, ActiveFaults active) {
    if (!(fault.action() instanceof Roll(int size, Duration every))) {
      return List.of(new ScheduledFault(fault, Duration.ZERO, List.of(), targets, active));
    }
    var injections = new ArrayList<ScheduledFault>();
    List<String> nodes = targets.contenders();
    for (int from = 0; from < nodes.size(); from += size) {
      var batch = nodes.subList(from, Math.min(from + size, nodes.size()));
      injections.add(
          new ScheduledFault(fault, every.multipliedBy(injections.size()), batch, targets, active));
    }
    return injections;
  }

  Fault fault() {
    return fault;
  }

  /** Returns the delay between the trigger and the injection. */
  Duration later() {
    return later;
  }

  /** Returns whether it targets the leader or its followers. */
  boolean needsLeader() {
    return fault.action().targets().stream()
        .anyMatch(target -> target.names("leader") || target.names("followers"));
  }

  boolean waits() {
    return state == State.WAITING;
  }

  boolean holds() {
    return state == State.HOLDING;
  }

  boolean over() {
    return state == State.OVER;
  }

  /** Returns why the fault was not injected as scripted, or {@code ""} if it was. */
  String shortfall() {
    return shortfall;
  }

  /** Describes the affected nodes: {@code node-1 → node-2, node-3}. */
  String hit() {
    Set<String> senders = new LinkedHashSet<>();
    Set<String> receivers = new LinkedHashSet<>();
    for (Hit hit : hits) {
      senders.add(hit.from);
      if (!hit.to.isEmpty()) {
        receivers.add(hit.to);
      }
    }
    String from = String.join(", ", senders);
    return receivers.isEmpty() ? from : from + " → " + String.join(", ", receivers);
  }

  /**
   * Resolves the targets and injects the fault, which stays active until {@link #heal}.
   *
   * @param there the node that reported the trace point; empty for a timed fault
   */
  void inject(long nowNanos, Optional<String> there) {
    Function<Target, List<String>> resolve = target -> targets.resolve(target, there);
    startNanos = nowNanos;
    state = State.HOLDING;
    try {
      switch (fault.action()) {
        case Fault.OnNodes(var target, var action) ->
            hit(resolve.apply(target), node -> active.inject(node, action));
        case Roll roll -> hit(batch, node -> active.inject(node, ProcessFault.CRASH));
        case Link link -> inject(link, resolve);
        case Outage(var skipped) -> hit(resolve.apply(ALL), node -> active.outage(node, skipped));
        case Idle idle -> hit(resolve.apply(ALL), node -> active.idle());
      }
      if (hits.isEmpty()) {
        shortfall = targets.leaderless() ? "there is no leader at that moment" : "it meets nobody";
      }
    } catch (WorldException e) {
      shortfall = e.getMessage();
    }
    if (hits.isEmpty()) {
      state = State.OVER;
    }
  }

  private void hit(List<String> nodes, Function<String, Runnable> injection) {
    for (String node : nodes) {
      hits.add(new Hit(node, "", injection.apply(node)));
    }
  }

  private void inject(Link link, Function<Target, List<String>> resolve) {
    for (String from : resolve.apply(link.from())) {
      for (String to : resolve.apply(link.to())) {
        if (!from.equals(to)) {
          hits.add(new Hit(from, to, active.link(from, to, link.rule())));
        }
      }
    }
  }

  /** Heals all affected nodes and links. */
  List<AppliedFault> heal(long nowNanos) {
    state = State.OVER;
    hits.forEach(hit -> hit.healing.run());
    Kind kind = FaultKeyword.of(fault.action()).chartKind();
    return hits.stream()
        .map(hit -> new AppliedFault(startNanos, nowNanos, kind, hit.from, hit.to, fault.text()))
        .toList();
  }

  /** Marks the fault as missed because the fault phase has ended. */
  void giveUp(String reason) {
    shortfall = reason;
    state = State.OVER;
  }
}

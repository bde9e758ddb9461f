package dev.troupe.harness.run;

import dev.troupe.harness.recording.AppliedFault;
import dev.troupe.harness.recording.AppliedFault.Kind;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Fault.ChangeDisk;
import dev.troupe.harness.script.Fault.Crash;
import dev.troupe.harness.script.Fault.Disk;
import dev.troupe.harness.script.Fault.Drift;
import dev.troupe.harness.script.Fault.FailUserCode;
import dev.troupe.harness.script.Fault.Idle;
import dev.troupe.harness.script.Fault.Jump;
import dev.troupe.harness.script.Fault.Leave;
import dev.troupe.harness.script.Fault.Link;
import dev.troupe.harness.script.Fault.Outage;
import dev.troupe.harness.script.Fault.Pause;
import dev.troupe.harness.script.Fault.PowerCut;
import dev.troupe.harness.script.Fault.Reconfigure;
import dev.troupe.harness.script.Fault.Roll;
import dev.troupe.harness.script.Target;
import dev.troupe.harness.world.DiskChange;
import dev.troupe.harness.world.LinkRule;
import dev.troupe.harness.world.WorldException;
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

  private record Hit(Kind kind, String from, String to, Runnable healing) {}

  private final Fault fault;
  private final Duration later;
  private final List<String> batch;
  private final Targets targets;
  private final ActiveFaults damage;
  private final List<Hit> hits = new ArrayList<>();
  private State state = State.WAITING;
  private String shortfall = "";
  private long startNanos;

  private ScheduledFault(
      Fault fault, Duration later, List<String> batch, Targets targets, ActiveFaults damage) {
    this.fault = fault;
    this.later = later;
    this.batch = batch;
    this.targets = targets;
    this.damage = damage;
  }

  /** Returns one instance for a fault, or one per batch for a rolling restart. */
  static List<ScheduledFault> of(Fault fault, Targets targets, ActiveFaults damage) {
    if (!(fault.action() instanceof Roll(int size, Duration every))) {
      return List.of(new ScheduledFault(fault, Duration.ZERO, List.of(), targets, damage));
    }
    var injections = new ArrayList<ScheduledFault>();
    List<String> nodes = targets.contenders();
    for (int from = 0; from < nodes.size(); from += size) {
      var batch = nodes.subList(from, Math.min(from + size, nodes.size()));
      injections.add(
          new ScheduledFault(fault, every.multipliedBy(injections.size()), batch, targets, damage));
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
      if (hit.kind.link()) {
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
        case Pause(var target) -> hit(Kind.PAUSE, resolve.apply(target), damage::pause);
        case Crash(var target) -> hit(Kind.CRASH, resolve.apply(target), damage::crash);
        case PowerCut(var target) -> hit(Kind.POWER_CUT, resolve.apply(target), damage::cutPower);
        case Leave(var target) -> hit(Kind.LEAVE, resolve.apply(target), damage::leave);
        case Disk(var target, var condition) ->
            hit(Kind.DISK, resolve.apply(target), node -> damage.disk(node, condition));
        case Roll roll -> hit(Kind.CRASH, batch, damage::crash);
        case Jump(var target, var by) ->
            hit(Kind.JUMP, resolve.apply(target), node -> damage.jump(node, by));
        case Drift(var target, var rate) ->
            hit(Kind.DRIFT, resolve.apply(target), node -> damage.drift(node, rate));
        case Link link -> inject(link, resolve);
        case ChangeDisk(var target, var change) ->
            hit(kind(change), resolve.apply(target), node -> damage.changeDisk(node, change));
        case Reconfigure(var target, var settings) ->
            hit(
                Kind.RECONFIGURE,
                resolve.apply(target),
                node -> damage.reconfigure(node, settings));
        case FailUserCode(var target, var kind) ->
            hit(Kind.USER_CODE, resolve.apply(target), node -> damage.failUserCode(node, kind));
        case Outage(var skipped) ->
            hit(Kind.OUTAGE, resolve.apply(ALL), node -> damage.outage(node, skipped));
        case Idle idle -> hit(Kind.IDLE, resolve.apply(ALL), node -> damage.idle());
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

  private void hit(Kind kind, List<String> nodes, Function<String, Runnable> blow) {
    for (String node : nodes) {
      hits.add(new Hit(kind, node, "", blow.apply(node)));
    }
  }

  private void inject(Link link, Function<Target, List<String>> resolve) {
    for (String from : resolve.apply(link.from())) {
      for (String to : resolve.apply(link.to())) {
        if (!from.equals(to)) {
          hits.add(new Hit(kind(link.rule()), from, to, damage.link(from, to, link.rule())));
        }
      }
    }
  }

  /** Heals all affected nodes and links. */
  List<AppliedFault> heal(long nowNanos) {
    state = State.OVER;
    hits.forEach(hit -> hit.healing.run());
    return hits.stream()
        .map(
            hit -> new AppliedFault(startNanos, nowNanos, hit.kind, hit.from, hit.to, fault.text()))
        .toList();
  }

  /** Marks the fault as missed because the fault phase has ended. */
  void giveUp(String reason) {
    shortfall = reason;
    state = State.OVER;
  }

  private static Kind kind(DiskChange change) {
    return switch (change) {
      case BIT_ROT -> Kind.BIT_ROT;
      case BACKUP -> Kind.BACKUP;
      case EMPTY_DISK -> Kind.EMPTY_DISK;
      case OLD_DISK -> Kind.OLD_DISK;
    };
  }

  private static Kind kind(LinkRule rule) {
    return switch (rule) {
      case LinkRule.Stall stall -> Kind.CUT;
      case LinkRule.Drop drop -> Kind.DROP;
      case LinkRule.Refuse refuse -> Kind.REFUSE;
      case LinkRule.Slow slow -> Kind.SLOW;
      case LinkRule.Reset reset -> Kind.RESET;
      case LinkRule.Pass pass ->
          throw new IllegalArgumentException(
              "LinkRule.Pass is not a fault, so it has no fault kind");
    };
  }
}

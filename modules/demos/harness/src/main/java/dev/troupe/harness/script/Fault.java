package dev.troupe.harness.script;

import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.LinkRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One fault of a script.
 *
 * @param trigger when it is injected
 * @param action what it does
 * @param lasts the time until it is healed; empty for an instantaneous fault
 * @param line its line in the script; 0 for a random fault
 */
public record Fault(Trigger trigger, Action action, Optional<Duration> lasts, int line) {

  /** When a fault is injected. */
  public sealed interface Trigger {}

  /** At a fixed time after the workload starts. */
  public record At(Duration sinceBegin) implements Trigger {}

  /** At the nth occurrence of a trace point after the workload starts, counting from 1. */
  public record When(String tracePoint, int nth) implements Trigger {}

  /** What a fault does. */
  public sealed interface Action {

    /** Returns the targets that the script names; none for faults that always affect all nodes. */
    default List<Target> targets() {
      return switch (this) {
        case OnNodes nodes -> List.of(nodes.target());
        case Link link -> List.of(link.from(), link.to());
        case Roll roll -> List.of();
        case Outage outage -> List.of();
        case Idle idle -> List.of();
      };
    }
  }

  /** Injects a fault into each node of the target. */
  public record OnNodes(Target target, FaultAction fault) implements Action {}

  /**
   * A rolling restart: crashes {@code node-1} to {@code node-N} in order, {@code batch} nodes at a
   * time. Each batch is restarted separately.
   *
   * @param every the time from one batch to the next
   */
  public record Roll(int batch, Duration every) implements Action {}

  /**
   * Applies a rule to the messages from {@code from} to {@code to}; healed by {@link
   * LinkRule.Pass}. A node that is in both targets has no link to itself.
   */
  public record Link(Target from, Target to, LinkRule rule) implements Action {}

  /**
   * Cuts the power of all nodes; healed by restarting them. A process that does not run can observe
   * elapsed time only on the wall clock, so a long outage is a short one plus a clock jump.
   *
   * @param skipped how far all wall clocks advance, in addition to the fault's own duration
   */
  public record Outage(Duration skipped) implements Action {}

  /** Stops the clients from sending new requests; healed by letting them continue. */
  public record Idle() implements Action {}

  /** Returns a description such as {@code pause leader for 5s when batch-half-sent}. */
  public String text() {
    String how = lasts.map(time -> " for " + Values.shown(time)).orElse("");
    return FaultKeyword.describe(action) + how + when();
  }

  /** Returns whether it targets the leader or its followers. */
  public boolean needsLeader() {
    return action.targets().stream().anyMatch(it -> it.names("leader") || it.names("followers"));
  }

  public Fault withTrigger(Trigger other) {
    return new Fault(other, action, lasts, line);
  }

  public Fault withAction(Action other) {
    return new Fault(trigger, other, lasts, line);
  }

  private String when() {
    return switch (trigger) {
      case At at -> " at " + Values.shown(at.sinceBegin());
      case When when when when.nth() == 1 -> " when " + when.tracePoint();
      case When when -> " when %s (number %d)".formatted(when.tracePoint(), when.nth());
    };
  }
}

package dev.troupe.harness.script;

import com.typesafe.config.Config;
import dev.troupe.harness.world.DiskChange;
import dev.troupe.harness.world.DiskCondition;
import dev.troupe.harness.world.LinkRule;
import dev.troupe.harness.world.UserCodeFault;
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
        case Pause(var target) -> List.of(target);
        case Crash(var target) -> List.of(target);
        case PowerCut(var target) -> List.of(target);
        case Leave(var target) -> List.of(target);
        case Disk(var target, var condition) -> List.of(target);
        case Roll roll -> List.of();
        case Jump(var target, var by) -> List.of(target);
        case Drift(var target, var rate) -> List.of(target);
        case Link link -> List.of(link.from(), link.to());
        case ChangeDisk(var target, var change) -> List.of(target);
        case Reconfigure(var target, var settings) -> List.of(target);
        case FailUserCode(var target, var fault) -> List.of(target);
        case Outage outage -> List.of();
        case Idle idle -> List.of();
      };
    }
  }

  /** Pauses the process; healed by resuming it. */
  public record Pause(Target target) implements Action {}

  /** Kills the process; healed by restarting it with the same data. */
  public record Crash(Target target) implements Action {}

  /** Kills the process and discards the data that was not fsynced; healed like a crash. */
  public record PowerCut(Target target) implements Action {}

  /** Stops the process gracefully, as a deployment does. The world then restarts it. */
  public record Leave(Target target) implements Action {}

  /** Makes a disk full, slow or failing; healed by restoring its previous condition. */
  public record Disk(Target target, DiskCondition condition) implements Action {}

  /**
   * A rolling restart: crashes {@code node-1} to {@code node-N} in order, {@code batch} nodes at a
   * time. Each batch is restarted separately.
   *
   * @param every the time from one batch to the next
   */
  public record Roll(int batch, Duration every) implements Action {}

  /**
   * Steps the wall clock, permanently.
   *
   * @param by the step; negative to go back
   */
  public record Jump(Target target, Duration by) implements Action {}

  /**
   * Changes the rate of the wall clock and the monotonic clock. Healing restores the normal rate,
   * but keeps the accumulated offset.
   *
   * @param rate seconds on these clocks per real second
   */
  public record Drift(Target target, double rate) implements Action {}

  /**
   * Applies a rule to the messages from {@code from} to {@code to}; healed by {@link
   * LinkRule.Pass}. A node that is in both targets has no link to itself.
   */
  public record Link(Target from, Target to, LinkRule rule) implements Action {}

  /**
   * Damages, copies or replaces the files on a disk. To replace a disk, the node is crashed first,
   * and restarted when the fault is healed.
   */
  public record ChangeDisk(Target target, DiskChange change) implements Action {}

  /** Crashes a node; healed by restarting it with these settings over its own. */
  public record Reconfigure(Target target, Config settings) implements Action {}

  /** Makes a node's application code fail. */
  public record FailUserCode(Target target, UserCodeFault fault) implements Action {}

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
    return what() + how + when();
  }

  private String what() {
    return switch (action) {
      case Pause pause -> "pause " + pause.target().label();
      case Crash crash -> "crash " + crash.target().label();
      case PowerCut cut -> "cut the power of " + cut.target().label();
      case Leave leave -> "have %s leave".formatted(leave.target().label());
      case Disk(var target, var disk) ->
          "make the disk of %s %s".formatted(target.label(), state(disk));
      case Roll(var batch, var every) ->
          "restart all, %d every %s, down".formatted(batch, Values.shown(every));
      case Jump(var target, var by) ->
          "jump the clock of %s by %s".formatted(target.label(), Values.shown(by));
      case Drift(var target, var rate) ->
          "drift the clocks of %s, rate %s,".formatted(target.label(), rate);
      case Link link -> rule(link.rule()) + " " + link.from().label() + " → " + link.to().label();
      case ChangeDisk(var target, var change) ->
          switch (change) {
            case BIT_ROT -> "flip a bit on the disk of " + target.label();
            case BACKUP -> "back up the disk of " + target.label();
            case EMPTY_DISK -> "give %s an empty disk, down".formatted(target.label());
            case OLD_DISK -> "restore the backup of %s, down".formatted(target.label());
          };
      case Reconfigure(var target, var settings) ->
          "restart %s with %s, down".formatted(target.label(), Values.shown(settings));
      case FailUserCode(var target, var fault) ->
          switch (fault) {
            case CALLBACK_THROWS -> "make the callbacks of %s throw".formatted(target.label());
            case CALLBACK_HANGS -> "make the callbacks of %s hang".formatted(target.label());
            case RESTART_ACTOR -> "restart the application actor of " + target.label();
          };
      case Outage(var skipped) -> "outage of %s, down".formatted(Values.shown(skipped));
      case Idle idle -> "keep the clients idle";
    };
  }

  private static String state(DiskCondition disk) {
    if (disk.latency().isZero()) {
      return disk.full() ? "full" : "fail";
    }
    return "slow by " + Values.shown(disk.latency());
  }

  private static String rule(LinkRule rule) {
    return switch (rule) {
      case LinkRule.Pass pass -> "heal";
      case LinkRule.Stall stall -> "cut";
      case LinkRule.Drop drop -> "drop";
      case LinkRule.Refuse refuse -> "refuse";
      case LinkRule.Slow slow ->
          "slow by %s ± %s".formatted(Values.shown(slow.latency()), Values.shown(slow.jitter()));
      case LinkRule.Reset reset -> "reset once";
    };
  }

  private String when() {
    return switch (trigger) {
      case At at -> " at " + Values.shown(at.sinceBegin());
      case When when when when.nth() == 1 -> " when " + when.tracePoint();
      case When when -> " when %s (number %d)".formatted(when.tracePoint(), when.nth());
    };
  }
}

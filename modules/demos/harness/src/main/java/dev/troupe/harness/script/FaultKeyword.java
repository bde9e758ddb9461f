package dev.troupe.harness.script;

import dev.troupe.harness.script.Fault.Link;
import dev.troupe.harness.script.Fault.OnNodes;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.fault.UserCodeFault;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The faults of the script language: each with its action, its label in charts, and the format of
 * its description. The keyword of {@code POWER_CUT} is {@code power-cut}.
 */
public enum FaultKeyword {
  PAUSE(ProcessFault.PAUSE, "paused", "pause %s"),
  CRASH(ProcessFault.CRASH, "crashed", "crash %s"),
  KILL(ProcessFault.KILL, "crashed", "kill %s"),
  POWER_CUT(ProcessFault.POWER_CUT, "power cut", "cut the power of %s"),
  LEAVE(ProcessFault.LEAVE, "asked to leave", "have %s leave"),
  ROLL("crashed", "restart all, %s every %s, down"),
  PARTITION("cut", "cut %s → %s"),
  DROP("dropping", "drop %s → %s"),
  REFUSE("refusing", "refuse %s → %s"),
  SLOW("slow", "slow by %3$s ± %4$s %1$s → %2$s"),
  RESET_ONCE("reset", "reset once %s → %s"),
  JUMP("clock jumped", "jump the clock of %s by %s"),
  DRIFT("clocks drift", "drift the clocks of %s, rate %s,"),
  DISK_FULL(DiskCondition.FULL, "bad disk", "make the disk of %s full"),
  DISK_SLOW("bad disk", "make the disk of %s slow by %s"),
  DISK_FAILS(DiskCondition.FAILING, "bad disk", "make the disk of %s fail"),
  BIT_ROT(DiskChange.BIT_ROT, "bit rot", "flip a bit on the disk of %s"),
  BACKUP_DISK(DiskChange.BACKUP, "disk backed up", "back up the disk of %s"),
  EMPTY_DISK(DiskChange.EMPTY_DISK, "empty disk", "give %s an empty disk, down"),
  OLD_DISK(DiskChange.OLD_DISK, "old disk", "restore the backup of %s, down"),
  RECONFIGURE("new settings", "restart %s with %s, down"),
  OUTAGE("outage", "outage of %s, down"),
  IDLE("clients idle", "keep the clients idle"),
  CALLBACK_THROWS(
      UserCodeFault.CALLBACK_THROWS, "application fails", "make the callbacks of %s throw"),
  CALLBACK_HANGS(
      UserCodeFault.CALLBACK_HANGS, "application fails", "make the callbacks of %s hang"),
  RESTART_ACTOR(
      UserCodeFault.RESTART_ACTOR, "application fails", "restart the application actor of %s");

  /** Null unless the script gives only a target. */
  final FaultAction action;

  private final String label;
  private final String description;

  FaultKeyword(String label, String description) {
    this(null, label, description);
  }

  FaultKeyword(FaultAction action, String label, String description) {
    this.action = action;
    this.label = label;
    this.description = description;
  }

  /**
   * @throws IllegalArgumentException if no script can express the action
   */
  public static FaultKeyword of(Fault.Action action) {
    return switch (action) {
      case Fault.Roll roll -> ROLL;
      case Fault.Outage outage -> OUTAGE;
      case Fault.Idle idle -> IDLE;
      case Link(var from, var to, LinkRule.Stall stall) -> PARTITION;
      case Link(var from, var to, LinkRule.Drop drop) -> DROP;
      case Link(var from, var to, LinkRule.Refuse refuse) -> REFUSE;
      case Link(var from, var to, LinkRule.Slow slow) -> SLOW;
      case Link(var from, var to, LinkRule.Reset reset) -> RESET_ONCE;
      case OnNodes(var target, ClockJump jump) -> JUMP;
      case OnNodes(var target, ClockDrift drift) -> DRIFT;
      case OnNodes(var target, Reconfigure settings) -> RECONFIGURE;
      case OnNodes(var target, DiskCondition disk) when disk.latency().isPositive() -> DISK_SLOW;
      default ->
          Stream.of(values())
              .filter(it -> action instanceof OnNodes nodes && nodes.fault().equals(it.action))
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException(action + " is no fault of a script"));
    };
  }

  static List<String> keys() {
    return Stream.of(values()).map(FaultKeyword::key).toList();
  }

  static FaultKeyword withKey(String key) {
    return valueOf(key.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Returns the word that scripts use. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String label() {
    return label;
  }

  /** Returns whether it affects a link rather than a node. */
  public boolean isOfLink() {
    return List.of(PARTITION, DROP, REFUSE, SLOW, RESET_ONCE).contains(this);
  }

  /** Returns whether the fault has no duration. */
  boolean isInstantaneous() {
    return List.of(RESET_ONCE, JUMP, LEAVE, BIT_ROT, BACKUP_DISK, RESTART_ACTOR).contains(this);
  }

  static String describe(Fault.Action action) {
    return of(action).description.formatted(arguments(action, Values::shown).toArray());
  }

  /** Returns the action as HOCON. */
  static String write(Fault.Action action, Function<Duration, String> time) {
    String value =
        switch (of(action)) {
          case ROLL -> "{ batch = %s, every = %s }";
          case PARTITION, DROP, REFUSE, RESET_ONCE -> "{ from = %s, to = %s }";
          case SLOW -> "{ from = %s, to = %s, latency = %s, jitter = %s }";
          case JUMP -> "%s, by = %s";
          case DRIFT -> "%s, rate = %s";
          case DISK_SLOW -> "%s, latency = %s";
          case RECONFIGURE -> "%s, settings = %s";
          case IDLE -> "clients";
          default -> "%s";
        };
    return of(action).key() + " = " + value.formatted(arguments(action, time).toArray());
  }

  /** Returns the targets, and then the parameters. */
  private static Stream<?> arguments(Fault.Action action, Function<Duration, String> time) {
    Stream<?> parameters =
        switch (action) {
          case Fault.Roll(var batch, var every) -> Stream.of(batch, time.apply(every));
          case Fault.Outage(var skipped) -> Stream.of(time.apply(skipped));
          case Link(var from, var to, LinkRule.Slow slow) ->
              Stream.of(slow.latency(), slow.jitter()).map(time);
          case OnNodes(var target, ClockJump jump) -> Stream.of(time.apply(jump.by()));
          case OnNodes(var target, ClockDrift drift) -> Stream.of(drift.rate());
          case OnNodes(var target, DiskCondition disk) -> Stream.of(time.apply(disk.latency()));
          case OnNodes(var target, Reconfigure(var settings)) -> Stream.of(Values.shown(settings));
          default -> Stream.empty();
        };
    return Stream.concat(action.targets().stream().map(Target::label), parameters);
  }
}

package dev.troupe.harness.world;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.fault.UserCodeFault;
import java.util.Set;

/** The trace event with which every world reports a fault of a node. */
public final class FaultEvent {

  private static final Set<String> NAMES =
      Set.of(
          "asked-to-leave",
          "paused",
          "crashed",
          "clock-jumped",
          "clocks-drift",
          "disk",
          "disk-changed",
          "reconfigured",
          "user-code",
          "fault",
          "link");

  private final String name;
  private final Object[] details;

  private FaultEvent(String name, Object... details) {
    this.name = name;
    this.details = details;
  }

  /** Returns whether the event reports a fault of a node or of a link. */
  public static boolean isFault(TraceEvent event) {
    return NAMES.contains(event.what());
  }

  /** Returns the event for a call of {@link World#apply}. */
  public static TraceEvent of(long atMicros, String node, FaultAction action, boolean active) {
    FaultEvent event =
        switch (action) {
          case ProcessFault.LEAVE -> new FaultEvent("asked-to-leave");
          case ProcessFault.PAUSE -> new FaultEvent(active ? "paused" : "resumed");
          case ProcessFault down -> new FaultEvent(active ? "crashed" : "restarted");
          case ClockJump(var by) -> new FaultEvent("clock-jumped", "by-ms", by.toMillis());
          case ClockDrift(var rate) ->
              new FaultEvent("clocks-drift", "rate", Double.toString(rate));
          case DiskCondition condition -> new FaultEvent("disk", condition.details());
          case DiskChange change -> new FaultEvent("disk-changed", "change", change.key());
          case Reconfigure settings -> new FaultEvent("reconfigured");
          case UserCodeFault code -> new FaultEvent("user-code", "fault", code.key(), "on", active);
          default -> new FaultEvent("fault", "action", action.toString(), "on", active);
        };
    return TraceEvent.of(atMicros, node, event.name, event.details);
  }
}

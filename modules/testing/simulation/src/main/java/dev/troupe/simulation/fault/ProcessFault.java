package dev.troupe.simulation.fault;

import org.apiguardian.api.API;

/** The faults that stop a process, from the least to the most severe. */
@API(status = API.Status.INTERNAL)
public enum ProcessFault implements FaultAction {
  /** Stops the process gracefully, as a deployment does. It leaves its cluster and exits. */
  LEAVE,
  /** Pauses the process, as a long garbage collection would. Overdue timers fire on healing. */
  PAUSE,
  /** Kills the process. Healing restarts it with everything that it wrote. */
  KILL,
  /** A {@link #KILL} on real JVMs, and a {@link #POWER_CUT} in the simulation. */
  CRASH,
  /** Kills the process and discards the data that was not fsynced. Healing restarts it. */
  POWER_CUT
}

package dev.troupe.simulation;

/**
 * Faults of a system's environment and of its operators. Unlike a {@link Fault}, some of these
 * destroy data, and some need the test's cooperation, so {@link Nemesis#chaos()} includes none of
 * them. Pass them to {@link Simulation#nemesis(Nemesis, java.util.Set)}.
 *
 * <p>Each injected fault counts as {@linkplain Simulation#reached reached} under the name of its
 * constant. A fault of application code counts only when a callback or actor is actually affected.
 *
 * <p>By default only a minority of the nodes loses data. Raise {@code maxDamagedNodes} to check
 * that your system then fails loudly instead of returning wrong answers; {@code sim.damagedNodes()}
 * lists the nodes that were hit. Run the workload on a {@code client(...)} node, which the nemesis
 * does not crash. A minority of one or two nodes is none, so there you must set {@code maxDown(1)}
 * and {@code maxDamagedNodes(1)}: otherwise crashes are skipped, and environment faults that need
 * them are rejected.
 */
public enum EnvironmentFault {
  /** One bit flips in one file of a node. The node counts as damaged. */
  BIT_ROT,
  /**
   * A disk fills up, leaving at most 4 KiB, for between 10 ms and ten times the usual duration of a
   * fault. Deleting files frees space. Any number of nodes can be affected at once.
   */
  DISK_FILLS,
  /** A node crashes and returns under its name with an empty disk. It counts as damaged. */
  EMPTY_DISK,
  /** A node crashes and returns with an older copy of its disk. It counts as damaged. */
  OLD_DISK,
  /**
   * The next of the {@linkplain SimulationBuilder#settingsChanges settings changes} is deployed:
   * the nodes restart with it one by one or, one time in three, all together.
   */
  CHANGED_SETTINGS,
  /**
   * A wall clock is wrong by up to an hour or by a year, forward or back, and is then corrected.
   * Every other time the node is restarted in between.
   */
  WRONG_CLOCK,
  /** On one node, callbacks wrapped by {@link UserCode} throw. */
  CALLBACK_THROWS,
  /** On one node, calls wrapped by {@link UserCode#callAsync} never complete. */
  CALLBACK_HANGS,
  /** An actor wrapped by {@link UserCode#supervised} fails, and its supervisor restarts it. */
  SUPERVISOR_RESTART,

  // The rest happen once in a run. Meanwhile Simulation.isIdle() is true, and no other fault starts
  // or ends.

  /** The workload pauses for the {@linkplain SimulationBuilder#idlePeriod idle period}. */
  IDLE_PERIOD,
  /** One node is down for the {@linkplain SimulationBuilder#longAbsence long absence}. */
  LONG_ABSENCE,
  /**
   * All nodes, clients included, lose power for one to seven days. This costs no CPU time, since
   * nothing runs.
   */
  LONG_OUTAGE
}

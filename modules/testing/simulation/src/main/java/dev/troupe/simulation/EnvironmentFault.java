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
  BIT_ROT("a bit flips in a file of %1$s"),
  /**
   * A disk fills up, leaving at most 4 KiB, for between 10 ms and ten times the usual duration of a
   * fault. Deleting files frees space. Any number of nodes can be affected at once.
   */
  DISK_FILLS("the disk of %1$s fills up"),
  /** A node crashes and returns under its name with an empty disk. It counts as damaged. */
  EMPTY_DISK("%1$s loses power, and returns with an empty disk"),
  /** A node crashes and returns with an older copy of its disk. It counts as damaged. */
  OLD_DISK("the disk of %1$s is copied, and later replaced by this copy"),
  /**
   * The next of the {@linkplain SimulationBuilder#settingsChanges settings changes} is deployed:
   * the nodes restart with it one by one or, one time in three, all together.
   */
  CHANGED_SETTINGS("the nodes restart with the next change of settings"),
  /**
   * A wall clock is wrong by up to an hour or by a year, forward or back, and is then corrected.
   * Every other time the node is restarted in between.
   */
  WRONG_CLOCK("the wall clock of %1$s is wrong for %2$s"),
  /** On one node, callbacks wrapped by {@link UserCode} throw. */
  CALLBACK_THROWS("callbacks on %1$s throw for %2$s"),
  /** On one node, calls wrapped by {@link UserCode#callAsync} never complete. */
  CALLBACK_HANGS("callbacks on %1$s hang for %2$s"),
  /** An actor wrapped by {@link UserCode#supervised} fails, and its supervisor restarts it. */
  SUPERVISOR_RESTART("a supervised actor on %1$s fails"),

  // The rest happen once in a run. Meanwhile Simulation.isIdle() is true, and no other fault starts
  // or ends.

  /** The workload pauses for the {@linkplain SimulationBuilder#idlePeriod idle period}. */
  IDLE_PERIOD("the workload pauses for the idle period"),
  /** One node is down for the {@linkplain SimulationBuilder#longAbsence long absence}. */
  LONG_ABSENCE("one node is down for the long absence"),
  /**
   * All nodes, clients included, lose power for one to seven days. This costs no CPU time, since
   * nothing runs.
   */
  LONG_OUTAGE("all nodes lose power for days");

  /** Formats the node and the duration, to explain a failure. */
  final String description;

  EnvironmentFault(String description) {
    this.description = description;
  }
}

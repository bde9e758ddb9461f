package dev.troupe.scenarios.stage;

import dev.troupe.harness.script.Fault;
import dev.troupe.simulation.fault.DiskChange;
import java.util.List;
import java.util.function.Predicate;

/**
 * A limit of the faults that a workload is built to survive. If a script exceeds it, a failed check
 * says nothing about the pattern, so the run is inconclusive.
 *
 * @param text completes "the workload assumes that"
 * @param isViolatedBy selects the faults beyond the limit
 * @param checks the checks that depend on it; empty if all do
 */
public record Assumption(String text, Predicate<Fault.Action> isViolatedBy, List<String> checks) {

  /** For workloads whose data is not replicated. */
  public static final Assumption DISKS_SURVIVE =
      new Assumption(
          "no disk is replaced, because its data has no replica",
          action ->
              action instanceof Fault.OnNodes nodes
                  && (nodes.fault() == DiskChange.EMPTY_DISK
                      || nodes.fault() == DiskChange.OLD_DISK),
          List.of());

  /** Returns whether this fault is beyond what this check can expect the workload to survive. */
  public boolean excludes(Fault.Action fault, String check) {
    return isViolatedBy.test(fault) && (checks.isEmpty() || checks.contains(check));
  }
}

package dev.troupe.simulation.sweep;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * What the simulations of one execution of a seed have done so far.
 *
 * @param reached the names of the situations that were reached
 * @param dueFaults the ids of the faults whose time came, whether or not they were injected
 * @param injectedFaults the descriptions of the faults that had an effect, by id, oldest first
 */
@API(status = API.Status.INTERNAL)
public record SeedHistory(
    Set<String> reached, Set<String> dueFaults, Map<String, String> injectedFaults) {
  public SeedHistory() {
    this(new TreeSet<>(), new TreeSet<>(), new LinkedHashMap<>());
  }
}

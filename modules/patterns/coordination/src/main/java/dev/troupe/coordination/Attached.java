package dev.troupe.coordination;

import java.util.Set;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * An index from each lease to the names that are attached to it. Immutable.
 *
 * @param to for each lease and name, a positive number that the owning pattern chooses
 */
@API(status = API.Status.INTERNAL)
public record Attached(PSortedMap<Long, PSortedMap<String, Long>> to) {

  public static final Attached NONE = new Attached(TreePMap.empty());

  public Set<String> names(long lease) {
    return to.getOrDefault(lease, TreePMap.empty()).keySet();
  }

  /** Returns the number of a name, or 0 if the name is not attached to the lease. */
  public long number(long lease, String name) {
    return to.getOrDefault(lease, TreePMap.empty()).getOrDefault(name, 0L);
  }

  public Attached plus(long lease, String name, long number) {
    return new Attached(
        to.plus(lease, to.getOrDefault(lease, TreePMap.empty()).plus(name, number)));
  }

  public Attached minus(long lease, String name) {
    var left = to.getOrDefault(lease, TreePMap.<String, Long>empty()).minus(name);
    return new Attached(left.isEmpty() ? to.minus(lease) : to.plus(lease, left));
  }
}

package dev.troupe.replication.hints;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.apiguardian.api.API;

/**
 * The keys whose hints were dropped and that anti-entropy has to repair. To stay bounded without
 * losing a key, it marks whole partitions once it has too many keys.
 */
@API(status = API.Status.INTERNAL)
public record Marks(SortedSet<String> keys, SortedSet<Integer> partitions) {

  static final Marks NONE = new Marks(new TreeSet<>(), new TreeSet<>());

  public Marks {
    keys = Collections.unmodifiableSortedSet(new TreeSet<>(keys));
    partitions = Collections.unmodifiableSortedSet(new TreeSet<>(partitions));
  }

  Marks with(Collection<String> more, int maxKeys, ToIntFunction<String> partitionOf) {
    var named = new TreeSet<>(keys);
    var whole = new TreeSet<>(partitions);
    for (String key : more) {
      int partition = partitionOf.applyAsInt(key);
      if (whole.contains(partition) || named.contains(key)) {
        continue;
      }
      if (named.size() < maxKeys) {
        named.add(key);
      } else {
        whole.add(partition);
        named.removeIf(known -> partitionOf.applyAsInt(known) == partition);
      }
    }
    return new Marks(named, whole);
  }

  /** Returns every partition that has a mark. */
  SortedSet<Integer> allPartitions(ToIntFunction<String> partitionOf) {
    var all = new TreeSet<>(partitions);
    keys.forEach(key -> all.add(partitionOf.applyAsInt(key)));
    return all;
  }

  int size() {
    return keys.size() + partitions.size();
  }
}

package dev.troupe.replication.partition;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Key-range partitioning. Keys stay in order, so a range query needs few nodes. A hot range is
 * split at the median of its recent requests. Not thread-safe.
 */
public final class KeyRanges {

  /**
   * A range of keys and its replicas.
   *
   * @param from the lower bound, inclusive
   * @param to the upper bound, exclusive; empty for the last range
   */
  public record Range(String from, Optional<String> to, List<NodeId> homes) {

    /** Returns {@link #homes()} under its standard name. */
    public List<NodeId> replicas() {
      return homes;
    }
  }

  /** The number of recent keys from which the median is taken. */
  private static final int SAMPLES = 100;

  private static final class Load {
    private final List<String> latest = new ArrayList<>();
    private long requests;
  }

  private final SortedMap<String, List<NodeId>> replicas = new TreeMap<>();
  private final SortedMap<String, Load> loads = new TreeMap<>();

  /** Creates a single range that holds all keys. */
  public KeyRanges(List<NodeId> homes) {
    put("", homes);
  }

  private void put(String from, List<NodeId> nodes) {
    replicas.put(from, List.copyOf(nodes));
    loads.put(from, new Load());
  }

  private String start(String key) {
    return replicas.headMap(key + '\0').lastKey();
  }

  private Range range(String from) {
    var later = replicas.tailMap(from + '\0').keySet().stream().findFirst();
    return new Range(from, later, replicas.get(from));
  }

  /** Returns the range that holds the key. */
  public Range of(String key) {
    return range(start(key));
  }

  /**
   * Returns the ranges that overlap an interval of keys, in order.
   *
   * @param to exclusive
   */
  public List<Range> between(String from, String to) {
    return from.compareTo(to) >= 0
        ? List.of()
        : replicas.subMap(start(from), to).keySet().stream().map(this::range).toList();
  }

  /** Returns all ranges, in order. */
  public List<Range> all() {
    return replicas.keySet().stream().map(this::range).toList();
  }

  /** Records a request for this key. */
  public void asked(String key) {
    Load load = loads.get(start(key));
    if (load.latest.size() < SAMPLES) {
      load.latest.add(key);
    } else {
      load.latest.set((int) (load.requests % SAMPLES), key);
    }
    load.requests++;
  }

  /**
   * Splits each range that had more than {@code max} requests since the last call, and resets the
   * counts. A single key cannot be split.
   *
   * @return the lower bounds of the new ranges, which start on the same replicas as the old ones
   */
  public List<String> split(long max) {
    var cut = new ArrayList<String>();
    for (Range range : all()) {
      Load load = loads.get(range.from());
      if (load.requests > max) {
        var keys = load.latest.stream().sorted().toList();
        String middle = keys.get(keys.size() / 2);
        if (middle.equals(range.from())) { // The range already starts there.
          var behind = keys.stream().filter(key -> key.compareTo(range.from()) > 0).findFirst();
          middle = behind.orElse("");
        }
        if (!middle.isEmpty()) {
          put(middle, range.homes());
          cut.add(middle);
        }
      }
      loads.put(range.from(), new Load());
    }
    return cut;
  }

  /** Assigns the range that starts with this key to other replicas. */
  public void move(String from, List<NodeId> others) {
    if (!replicas.containsKey(from)) {
      throw new IllegalArgumentException("No range has the lower bound '%s'.".formatted(from));
    }
    replicas.put(from, List.copyOf(others));
  }
}

package dev.troupe.coordination.extension;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The decoded values of one watch. The watcher adds changes, and the stream decodes them when its
 * consumer is ready, so that the application's constructors do not run in the watcher.
 */
final class WatchedValues<T> {
  private final BiFunction<String, String, Optional<T>> decode;
  private SortedMap<String, String> texts = Collections.emptySortedMap();
  private SortedMap<String, String> decoded = texts;
  private Set<String> changed = new TreeSet<>();
  private boolean isUpdated;

  /** Only the stream uses this. */
  private PSortedMap<String, T> values = TreePMap.empty();

  /**
   * @param decode gets a key and its text, and returns empty to leave the key out
   */
  WatchedValues(BiFunction<String, String, Optional<T>> decode) {
    this.decode = decode;
  }

  /** Takes all texts, and the keys that have changed if those are known. */
  synchronized void add(SortedMap<String, String> latest, Optional<Set<String>> known) {
    var keys = new TreeSet<>(known.orElse(latest.keySet()));
    if (known.isEmpty()) {
      keys.addAll(texts.keySet());
    }
    texts = latest;
    for (String key : keys) {
      // Keys that come and go must not pile up while the consumer is stalled.
      if (Objects.equals(latest.get(key), decoded.get(key))) {
        changed.remove(key);
      } else {
        changed.add(key);
      }
    }
    isUpdated = true;
  }

  /** Returns the latest map, or nothing if it was returned before. */
  List<SortedMap<String, T>> take() {
    SortedMap<String, String> latest;
    Set<String> keys;
    synchronized (this) {
      if (!isUpdated) {
        return List.of();
      }
      latest = texts;
      decoded = texts;
      keys = changed;
      changed = new TreeSet<>();
      isUpdated = false;
    }
    for (String key : keys) {
      var value = Optional.ofNullable(latest.get(key)).flatMap(text -> decode.apply(key, text));
      values = value.isPresent() ? values.plus(key, value.get()) : values.minus(key);
    }
    return List.of(Collections.unmodifiableSortedMap(values));
  }
}

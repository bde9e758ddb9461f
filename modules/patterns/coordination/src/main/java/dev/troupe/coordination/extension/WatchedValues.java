package dev.troupe.coordination.extension;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.text.Texts;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The decoded values of one watch. The watcher adds changes, and the stream decodes them when its
 * consumer is ready, so that the application's constructors do not run in the watcher.
 */
final class WatchedValues<T> {
  private final String prefix;
  private final BiFunction<String, String, T> decode;
  private final Predicate<String> isOfAnotherType;

  /** The reason for each key whose latest text is unreadable. */
  private final NavigableMap<String, String> unreadable = new ConcurrentSkipListMap<>();

  /** The same for the keys of another type. */
  private final NavigableMap<String, String> omitted = new ConcurrentSkipListMap<>();

  private SortedMap<String, String> texts = Collections.emptySortedMap();
  private SortedMap<String, String> decoded = texts;
  private Set<String> changed = new TreeSet<>();
  private boolean isUpdated;

  /** Only the stream uses this. */
  private PSortedMap<String, T> values = TreePMap.empty();

  /**
   * @param decode gets a key and its text, and throws {@link RejectedException} if that is
   *     unreadable
   */
  WatchedValues(
      String prefix, BiFunction<String, String, T> decode, Predicate<String> isOfAnotherType) {
    this.prefix = prefix;
    this.decode = decode;
    this.isOfAnotherType = isOfAnotherType;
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

  /** Returns the latest map, or nothing if it was returned before or would lack an existing key. */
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
      String text = latest.get(key);
      try {
        values = text == null ? values.minus(key) : values.plus(key, decode.apply(key, text));
        unreadable.remove(key);
        omitted.remove(key);
      } catch (RejectedException e) {
        boolean isOmitted = !values.containsKey(key) && isOfAnotherType.test(text);
        (isOmitted ? omitted : unreadable).put(key, String.valueOf(e.getMessage()));
        (isOmitted ? unreadable : omitted).remove(key);
      }
    }
    boolean isComplete = unreadable.keySet().stream().allMatch(values::containsKey);
    return isComplete ? List.of(Collections.unmodifiableSortedMap(values)) : List.of();
  }

  /** Describes the first unreadable key. Any thread may call this. */
  Optional<String> problem() {
    return first(unreadable);
  }

  /** Describes the first key that is left out. Any thread may call this. */
  Optional<String> omission() {
    return first(omitted);
  }

  private Optional<String> first(NavigableMap<String, String> reasons) {
    return Optional.ofNullable(reasons.firstEntry())
        .map(
            it ->
                "the watched key '%s': %s"
                    .formatted(Texts.cut(prefix + it.getKey(), 100), it.getValue()));
  }
}

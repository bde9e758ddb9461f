package dev.troupe.time.version;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A replica's state for one key: its values and their causal context. Several versions are
 * siblings, which were written concurrently.
 *
 * @param context all writes to the key that this replica knows of
 * @param versions the writes that have not been overwritten, sorted by dot
 */
public record Siblings<V>(VersionVector context, List<Version<V>> versions) {

  /** A value and the dot of its write. */
  public record Version<V>(Dot dot, V value) {}

  /**
   * @throws IllegalArgumentException if a dot occurs twice or is not covered by the context
   */
  public Siblings {
    versions =
        versions.size() < 2
            ? List.copyOf(versions)
            : versions.stream().sorted(Comparator.comparing(version -> version.dot())).toList();
    for (int i = 0; i < versions.size(); i++) {
      Dot dot = versions.get(i).dot();
      if (!context.covers(dot) || i > 0 && dot.equals(versions.get(i - 1).dot())) {
        throw new IllegalArgumentException(
            dot + " occurs twice in " + versions + " or is not covered by " + context);
      }
    }
  }

  /** Returns the state of a key that was never written. */
  public static <V> Siblings<V> none() {
    return new Siblings<>(VersionVector.EMPTY, List.of());
  }

  /** Returns the values, in the order of their dots. */
  public List<V> values() {
    return versions.stream().map(Version::value).toList();
  }

  /**
   * Applies a local write under the replica's next dot for this key. Use it for replicas that keep
   * no counter of their own.
   *
   * @param seen the context of the preceding read; the write replaces the values that it covers
   */
  public Siblings<V> update(VersionVector seen, V value, String replica) {
    long next = Math.incrementExact(context.join(seen).counter(replica));
    return update(seen, value, new Dot(replica, next));
  }

  /**
   * Applies a local write ({@code update} in Almeida et al. 2014). The write replaces exactly the
   * values that {@code seen} covers.
   *
   * @param dot the id that this replica assigned to the write
   * @throws IllegalArgumentException if the dot was already used, which means that the replica lost
   *     its counter
   */
  public Siblings<V> update(VersionVector seen, V value, Dot dot) {
    Siblings<V> rest = discard(seen);
    if (rest.context.covers(dot)) {
      throw new IllegalArgumentException(
          dot + " was already used; the known context is " + rest.context);
    }
    var more = new ArrayList<>(rest.versions);
    more.add(new Version<>(dot, value));
    return new Siblings<>(rest.context.with(dot), more);
  }

  /**
   * Merges two states ({@code sync}). A version is kept unless one side has seen it and has since
   * replaced it. Commutative, associative and idempotent.
   */
  public Siblings<V> sync(Siblings<V> other) {
    var both = new ArrayList<Version<V>>();
    for (Version<V> version : versions) {
      if (other.has(version.dot()) || !other.context.covers(version.dot())) {
        both.add(version);
      }
    }
    for (Version<V> version : other.versions) {
      if (!context.covers(version.dot())) {
        both.add(version);
      }
    }
    return new Siblings<>(context.join(other.context), both);
  }

  /** Removes the versions that {@code seen} covers, and adds {@code seen} to the context. */
  public Siblings<V> discard(VersionVector seen) {
    return new Siblings<>(
        context.join(seen), versions.stream().filter(v -> !seen.covers(v.dot())).toList());
  }

  /** Removes the version with this dot, and leaves the context unchanged. */
  public Siblings<V> without(Dot write) {
    return new Siblings<>(
        context, versions.stream().filter(version -> !version.dot().equals(write)).toList());
  }

  private boolean has(Dot dot) {
    return versions.stream().anyMatch(version -> version.dot().equals(dot));
  }
}

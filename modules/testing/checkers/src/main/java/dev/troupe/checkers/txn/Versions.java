package dev.troupe.checkers.txn;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.txn.Writers.Writer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The version order of one key, taken from its longest read, which may include the reader's own
 * appends.
 *
 * <p>A place is an index into that read. Appends that no read shows come after it, in an unknown
 * order.
 */
final class Versions {
  private final String key;
  private final Writers writers;
  private final List<String> order;
  private final List<Observation> prefixes = new ArrayList<>();
  private final List<Observation> strays = new ArrayList<>();
  private final boolean trusted;

  /**
   * @param seen all observations of the key; at least one
   */
  Versions(String key, List<Observation> seen, Writers writers, List<Finding> findings) {
    this.key = key;
    this.writers = writers;
    Observation longest = seen.getFirst();
    for (Observation one : seen) {
      longest = one.all().size() > longest.all().size() ? one : longest;
    }
    this.order = longest.all();
    for (Observation one : seen) {
      boolean prefix = order.subList(0, one.all().size()).equals(one.all());
      (prefix ? prefixes : strays).add(one);
    }
    for (Observation stray : strays) {
      findings.add(
          Finding.plain(
              Anomaly.INCOMPATIBLE_ORDER,
              "%s read %s as %s, %s as %s"
                  .formatted(
                      stray.reader().told(),
                      Values.plain(key),
                      Observation.plain(stray.all()),
                      longest.reader().told(),
                      Observation.plain(order)),
              stray.reader(),
              longest.reader()));
    }
    boolean repeats = repeats(longest, findings);
    for (Observation stray : strays) {
      repeats |= repeats(stray, findings);
    }
    this.trusted = strays.isEmpty() && !repeats;
  }

  private boolean repeats(Observation read, List<Finding> findings) {
    Map<String, Integer> first = new LinkedHashMap<>();
    for (String element : read.all()) {
      if (first.merge(element, 1, Integer::sum) == 2) {
        findings.add(
            Finding.plain(
                Anomaly.DUPLICATE_ELEMENTS,
                "%s read %s as %s: %s is there twice"
                    .formatted(
                        read.reader().told(),
                        Values.plain(key),
                        Observation.plain(read.all()),
                        Values.plain(element)),
                read.reader()));
      }
    }
    return first.size() < read.all().size();
  }

  String key() {
    return key;
  }

  /**
   * Returns whether all reads agree on the order. If not, no dependency may be inferred from it.
   */
  boolean trusted() {
    return trusted;
  }

  /** Returns the reads that are prefixes of the order. */
  List<Observation> prefixes() {
    return prefixes;
  }

  /** Returns the reads that contradict the order. */
  List<Observation> strays() {
    return strays;
  }

  List<String> order() {
    return order;
  }

  /** Returns the writer of the element at this place; empty if it was never appended. */
  Optional<Writer> writer(int place) {
    return writers.of(key, order.get(place));
  }
}

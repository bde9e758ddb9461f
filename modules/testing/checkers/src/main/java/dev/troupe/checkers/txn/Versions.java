package dev.troupe.checkers.txn;

import dev.troupe.checkers.form.Values;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The version order of one key, taken from its longest read, which may include the reader's own
 * appends.
 *
 * <p>A place is an index into that read. Appends that no read shows come after it, in an unknown
 * order.
 *
 * @param prefixes the reads that are prefixes of the order
 * @param strays the reads that contradict the order
 * @param trusted whether all reads agree on the order. If not, no dependency may be inferred from
 *     it
 */
record Versions(
    String key,
    List<String> order,
    List<Observation> prefixes,
    List<Observation> strays,
    boolean trusted) {

  /**
   * @param seen all observations of the key; at least one
   */
  static Versions of(String key, List<Observation> seen, List<Finding> findings) {
    Observation longest = Collections.max(seen, Comparator.comparingInt(it -> it.all().size()));
    List<String> order = longest.all();
    List<Observation> prefixes = new ArrayList<>();
    List<Observation> strays = new ArrayList<>();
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
    return new Versions(key, order, prefixes, strays, strays.isEmpty() && !repeats);
  }

  private static boolean repeats(Observation read, List<Finding> findings) {
    Map<String, Integer> first = new LinkedHashMap<>();
    for (String element : read.all()) {
      if (first.merge(element, 1, Integer::sum) == 2) {
        findings.add(
            Finding.plain(
                Anomaly.DUPLICATE_ELEMENTS,
                "%s read %s as %s: %s is there twice"
                    .formatted(
                        read.reader().told(),
                        Values.plain(read.key()),
                        Observation.plain(read.all()),
                        Values.plain(element)),
                read.reader()));
      }
    }
    return first.size() < read.all().size();
  }
}

package dev.troupe.journal.store;

import dev.troupe.journal.store.JournalRecord.Epoch;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * What a copy of a journal needs, besides the events and their positions, so that stored offsets
 * stay valid and consumers miss nothing.
 *
 * @param end the end of the log; every position is below it
 * @param epochs in ascending order
 * @param consumers the position of each consumer; -1 if it was cut off
 */
@API(status = API.Status.INTERNAL)
public record Lineage(long end, List<Epoch> epochs, SortedMap<String, Long> consumers) {

  public Lineage {
    epochs = List.copyOf(epochs);
    consumers = Collections.unmodifiableSortedMap(new TreeMap<>(consumers));
  }
}

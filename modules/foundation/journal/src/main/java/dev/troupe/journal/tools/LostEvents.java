package dev.troupe.journal.tools;

import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalRecord.Head;
import dev.troupe.log.wal.RecordVisitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Finds the events that a damaged journal has lost, as gaps in the sequence numbers of its intact
 * records. Lost events after an id's last intact one leave no gap, and are not found.
 */
@API(status = API.Status.INTERNAL)
public final class LostEvents implements RecordVisitor {

  /** For each id the first and last numbers of events that follow one another. */
  private final Map<String, TreeMap<Long, Long>> found = new TreeMap<>();

  @Override
  public void record(long offset, ByteBuffer record) throws IOException {
    switch (JournalRecord.decodeHead(record)) {
      case Head.OfWrite write ->
          add(write.persistenceId(), write.first(), write.first() + write.count() - 1);
      case JournalRecord.Deletion it -> add(it.persistenceId(), 1, it.deletedTo());
      case JournalRecord.Erasure(String id) -> found.remove(id);
      case JournalRecord.Epoch epoch -> {}
    }
  }

  private void add(String id, long first, long last) {
    var runs = found.computeIfAbsent(id, name -> new TreeMap<>());
    long from = first;
    long to = last;
    for (var near = runs.floorEntry(to + 1);
        near != null && near.getValue() >= from - 1;
        near = runs.floorEntry(to + 1)) {
      from = Math.min(from, near.getKey());
      to = Math.max(to, near.getValue());
      runs.remove(near.getKey());
    }
    runs.put(from, to);
  }

  /** {@code order-1: events 5 to 7}, for each gap. */
  public List<String> gaps() {
    var gaps = new ArrayList<String>();
    found.forEach(
        (id, runs) -> {
          long next = 1;
          for (var run : runs.entrySet()) {
            long last = run.getKey() - 1;
            if (last == next) {
              gaps.add("%s: event %d".formatted(id, next));
            } else if (last > next) {
              gaps.add("%s: events %d to %d".formatted(id, next, last));
            }
            next = run.getValue() + 1;
          }
        });
    return gaps;
  }
}

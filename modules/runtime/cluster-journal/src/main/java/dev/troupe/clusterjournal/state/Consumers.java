package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerList;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The offsets of a group's registered consumers. A deleted event stays in the files, and readable
 * by tag and by slice, until all of them have passed it.
 *
 * <p>Stored under the key 0, 0, 'c' as {@link ConsumerList}. The key sorts before all events, so a
 * compaction reads it first.
 */
@API(status = API.Status.INTERNAL)
public final class Consumers {

  public static final byte[] KEY = EntityKeys.ofGroup('c');

  // Together these bound the list, which a split sends with every parcel.
  static final int MAX_CONSUMERS = 100;
  public static final int MAX_NAME_BYTES = 200;

  private final LsmTree tree;

  public Consumers(LsmTree tree) {
    this.tree = tree;
  }

  private static List<ConsumerOffset> decode(byte[] stored) {
    return ((ConsumerList) Journal.CODEC.message(stored)).all();
  }

  /** Returns the consumer that is furthest behind, given the stored list. */
  static Optional<ConsumerOffset> slowest(byte[] stored) {
    return decode(stored).stream().min(Comparator.comparingLong(ConsumerOffset::position));
  }

  /** Returns the position up to which deleted events may be dropped. */
  long releasedTo() throws IOException {
    return all().stream().mapToLong(ConsumerOffset::position).min().orElse(Long.MAX_VALUE);
  }

  public List<ConsumerOffset> all() throws IOException {
    return tree.get(KEY).map(Consumers::decode).orElse(List.of());
  }

  /** An offset never decreases, so a late retry cannot undo a newer one. */
  public Object apply(SetConsumer change) throws IOException {
    var offsets = new TreeMap<String, Long>();
    all().forEach(it -> offsets.put(it.name(), it.position()));
    if (change.position().isEmpty()) {
      offsets.remove(change.name());
    } else if (offsets.getOrDefault(change.name(), 0L) == ConsumerOffset.EVICTED
        && change.position().get() != ConsumerOffset.EVICTED) {
      return new Refused(Journal.EVICTED);
    } else if (offsets.size() < MAX_CONSUMERS || offsets.containsKey(change.name())) {
      offsets.merge(change.name(), change.position().get(), Math::max);
    } else {
      return new Refused(
          "the journal already has %d consumers: forget one before you register '%s'"
              .formatted(MAX_CONSUMERS, change.name()));
    }
    var all = new ArrayList<ConsumerOffset>();
    offsets.forEach((name, position) -> all.add(new ConsumerOffset(name, position)));
    tree.put(KEY, Journal.CODEC.bytes(new ConsumerList(all)));
    return new Done();
  }
}

package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerList;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apiguardian.api.API;

/**
 * The offsets of a group's registered consumers. A deleted event stays in the files, and readable
 * by tag and by slice, until all of them have passed it.
 *
 * <p>Stored under the key 0, 0, 'c' as {@link ConsumerList}. The key sorts before all events, so a
 * compaction reads it first.
 */
@API(status = API.Status.INTERNAL)
public record Consumers(LsmTree tree) {

  public static final byte[] KEY = EntityKeys.ofGroup('c');

  // Together these bound the list, which a split sends with every parcel.
  static final int MAX_CONSUMERS = 100;
  public static final int MAX_NAME_BYTES = 200;

  /** What {@link #needed()} returns without consumers. */
  static final LongPredicate NONE = position -> false;

  static List<ConsumerOffset> decode(byte[] stored) {
    return ((ConsumerList) Journal.CODEC.message(stored)).all();
  }

  /** Returns a test of whether a deleted event at a position is kept for some consumer. */
  LongPredicate needed() throws IOException {
    List<ConsumerOffset> all = all();
    return all.isEmpty() ? NONE : position -> all.stream().anyMatch(it -> it.needs(position));
  }

  public List<ConsumerOffset> all() throws IOException {
    return tree.get(KEY).map(Consumers::decode).orElse(List.of());
  }

  /** An offset for the same slices never decreases, so a late retry cannot undo a newer one. */
  public Object apply(SetConsumer change, int featureLevel) throws IOException {
    var offsets = new TreeMap<String, ConsumerOffset>();
    all().forEach(it -> offsets.put(it.name(), it));
    ConsumerOffset before = offsets.remove(change.name());
    if (change.position().isPresent()) {
      long position = change.position().get();
      if (before != null
          && before.position() == ConsumerOffset.EVICTED
          && position != ConsumerOffset.EVICTED) {
        return new Refused(Journal.EVICTED, Optional.of(Code.EVICTED));
      }
      if (offsets.size() >= MAX_CONSUMERS) {
        return new Refused(
            "the journal already has %d consumers: forget one before you register '%s'"
                .formatted(MAX_CONSUMERS, change.name()));
      }
      var only = change.only().filter(any -> featureLevel >= FeatureLevel.LEVEL_3);
      boolean isStale =
          before != null && before.only().equals(only) && before.position() > position;
      var description =
          change
              .description()
              .filter(any -> featureLevel >= FeatureLevel.LEVEL_5)
              .or(() -> Optional.ofNullable(before).flatMap(ConsumerOffset::description));
      offsets.put(
          change.name(),
          new ConsumerOffset(
              change.name(), isStale ? before.position() : position, only, description));
    }
    tree.put(KEY, Journal.CODEC.bytes(new ConsumerList(List.copyOf(offsets.values()))));
    return new Done();
  }
}

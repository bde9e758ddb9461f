package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Drops unused chunks in a full compaction. It sees the surviving entries in key order, so an id's
 * head, state and events come before its chunks.
 *
 * <p>A chunk without a reference may belong to a write, a restore or a split in progress. It is
 * garbage only once its sequence number or revision is deleted, or is taken by another value.
 */
final class ChunkCollector {

  /** Consecutive sequence numbers. */
  private record Run(long first, long last) {}

  private byte[] id = {};
  private final Set<Long> referenced = new TreeSet<>();
  private final List<Run> events = new ArrayList<>();
  private long deletedTo;
  private long revision;

  /** Returns false for a chunk that is garbage, and true for every other entry. */
  boolean keeps(byte[] key, byte[] value) {
    int idLength = EntityKeys.idLength(key);
    if (idLength >= key.length) {
      return true; // it belongs to no id
    }
    if (!Arrays.equals(key, 0, idLength, id, 0, id.length)) {
      id = Arrays.copyOf(key, idLength);
      referenced.clear();
      events.clear();
      deletedTo = 0;
      revision = 0;
    }
    if (EntityKeys.isHead(key)) {
      deletedTo = Head.of(value).deletedTo();
    } else if (EntityKeys.isState(key)) {
      Journal.State state = EntityStates.decode(value);
      revision = state.revision();
      ChunkedValue.of(state.bytes()).ifPresent(it -> referenced.add(it.upload()));
    } else if (EntityKeys.isEvent(key)) {
      addEvent(EntityKeys.number(key));
      ChunkedValue.of(value, Long.BYTES).ifPresent(it -> referenced.add(it.upload()));
    }
    return EntityKeys.chunk(key).map(this::isNeeded).orElse(true);
  }

  private void addEvent(long number) {
    boolean continues = !events.isEmpty() && events.getLast().last == number - 1;
    events.add(new Run(continues ? events.removeLast().first : number, number));
  }

  private boolean isNeeded(ChunkId chunk) {
    long number = chunk.number();
    if (referenced.contains(chunk.upload())) {
      return true;
    }
    return chunk.ofState()
        ? number > revision
        : number > deletedTo
            && events.stream().noneMatch(it -> it.first <= number && number <= it.last);
  }
}

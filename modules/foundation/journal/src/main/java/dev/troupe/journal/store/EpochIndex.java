package dev.troupe.journal.store;

import dev.troupe.journal.store.JournalRecord.Epoch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The addresses of the epoch records, all of which stay live. */
final class EpochIndex {

  private record Stored(Epoch epoch, long address) {}

  private final SortedMap<Long, Stored> byStart = new TreeMap<>();

  /** Built on demand; null after a change. */
  private Offsets offsets;

  /** Adds an epoch, or updates the address of a known one. */
  void add(Epoch epoch, long address) {
    byStart.put(epoch.start(), new Stored(epoch, address));
    offsets = null;
  }

  boolean isEmpty() {
    return byStart.isEmpty();
  }

  Offsets offsets() {
    if (offsets == null) {
      offsets = new Offsets(byStart.values().stream().map(Stored::epoch).toList());
    }
    return offsets;
  }

  void forEachLive(Consumer<LiveRecord> visitor) {
    for (Stored stored : List.copyOf(byStart.values())) {
      visitor.accept(
          new LiveRecord(
              stored.address(), Epoch.BYTES, (address, length) -> add(stored.epoch(), address)));
    }
  }

  void encode(ByteSink sink) {
    sink.putVarLong(byStart.size());
    for (Stored stored : byStart.values()) {
      stored.epoch().put(sink);
      sink.putVarLong(stored.address());
    }
  }

  void decode(ByteBuffer source) {
    for (long left = ByteSink.varLong(source); left > 0; left--) {
      add(Epoch.read(source), ByteSink.varLong(source));
    }
  }
}

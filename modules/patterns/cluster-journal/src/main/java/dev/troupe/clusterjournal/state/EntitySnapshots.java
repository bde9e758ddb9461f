package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Stores the snapshots of persistent actors, in parts, in their group's tree. */
record EntitySnapshots(LsmTree tree) {

  void save(EntityKeys keys, SavePart part) throws IOException {
    Snapshot snapshot = part.snapshot();
    tree.put(keys.part(new Found(snapshot, part.parts()), part.part()), part.bytes());
    if (part.part() == part.parts() - 1) {
      var same = new Range(snapshot.number(), snapshot.number(), Long.MIN_VALUE, Long.MAX_VALUE);
      for (Found replaced : all(keys, same)) {
        if (!replaced.snapshot().equals(snapshot)) { // otherwise this is a retry
          delete(keys, replaced, part.parts() == 1 ? 1 : 0);
        }
      }
      tree.put(
          keys.snapshot(snapshot.number()),
          ByteBuffer.allocate(12).putLong(snapshot.at()).putInt(part.parts()).array());
    }
  }

  void delete(EntityKeys keys, Range range) throws IOException {
    for (Found found : all(keys, range)) {
      delete(keys, found, 0);
    }
  }

  private void delete(EntityKeys keys, Found found, int fromFormerPart) {
    Snapshot snapshot = found.snapshot();
    tree.delete(keys.snapshot(snapshot.number()));
    for (int part = 0; part < found.parts(); part++) {
      if (part >= fromFormerPart) {
        tree.delete(keys.formerPart(snapshot.number(), part));
      }
      if (found.parts() > 1) {
        tree.delete(keys.part(found, part));
      }
    }
  }

  Found newest(EntityKeys keys, Range range) throws IOException {
    var found = all(keys, range);
    return found.isEmpty() ? Found.NONE : found.getLast();
  }

  private List<Found> all(EntityKeys keys, Range range) throws IOException {
    var all = new ArrayList<Found>();
    byte[] from = keys.snapshot(Math.max(0, range.from()));
    for (Entries at = tree.family(from); at.next(); ) {
      var found = found(EntityKeys.number(at.key()), at.value());
      if (range.has(found.snapshot())) {
        all.add(found);
      }
    }
    return all;
  }

  private static Found found(long number, byte[] stored) {
    var value = ByteBuffer.wrap(stored);
    return new Found(new Snapshot(number, value.getLong()), value.getInt());
  }

  Part part(EntityKeys keys, Snapshot snapshot, int part) throws IOException {
    Supplier<RuntimeException> deleted = () -> new IllegalStateException(snapshot + " was deleted");
    long number = snapshot.number();
    var stored = tree.get(keys.snapshot(number)).map(value -> found(number, value));
    Found found = stored.filter(it -> it.snapshot().equals(snapshot)).orElseThrow(deleted);
    var bytes = tree.get(keys.part(found, part));
    bytes = bytes.isPresent() ? bytes : tree.get(keys.formerPart(number, part));
    return new Part(bytes.orElseThrow(deleted));
  }
}

package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.clusterjournal.state.EntityKeys.StoredEvent;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Applies the changes that only the holder of an id's latest claim may make. */
record EntityWrites(
    LsmTree tree,
    PositionIndex order,
    Writers writers,
    EntityEvents events,
    EntitySnapshots snapshots,
    EntityRows rows,
    Restoring restoring) {

  Object append(Append append, List<RowChanges> changes) throws IOException {
    var keys = new EntityKeys(append.id());
    Head head = events.head(keys);
    if (!writers.allows(head, append.writer())) {
      return new Fenced();
    }
    Event first = append.events().getFirst();
    if (first.number() <= head.highest()) {
      Optional<byte[]> there = tree.get(keys.event(first.number()));
      return there.isPresent() // a retry after a lost reply
              && Arrays.equals(StoredEvent.of(there.get()).bytes(), first.bytes())
          ? new Done()
          : new Refused(
              "%s already has a different event %d".formatted(append.id(), first.number()));
    }
    if (!changes.isEmpty() && !rows.apply(keys, changes)) {
      return new Refused(
          "the rows of %s do not match its events: restore a backup with restore-to, or erase the id if its events were deleted on purpose"
              .formatted(append.id()));
    }
    if (head.highest() == 0) {
      order.list(Kind.IDS, append.id());
    }
    for (Event event : append.events()) {
      long position = order.next(append.id());
      tree.put(keys.event(event.number()), new StoredEvent(position, event.bytes()).stored());
      order.put(Kind.EVENTS, position, append.id(), event.number(), event.tags());
    }
    long highest = append.events().getLast().number();
    tree.put(keys.head(), head.with(highest, head.deletedTo()).bytes());
    return new Done();
  }

  Object deleteEvents(String id, long writer, long upTo) throws IOException {
    var keys = new EntityKeys(id);
    Head head = events.head(keys);
    if (!writers.allows(head, writer)) {
      return new Fenced();
    }
    long deletedTo = Math.max(head.deletedTo(), Math.min(upTo, head.highest()));
    tree.put(keys.head(), head.with(head.highest(), deletedTo).bytes());
    return new Done();
  }

  Object save(SavePart part) throws IOException {
    var keys = new EntityKeys(part.id());
    if (!writers.allows(events.head(keys), part.writer()) && !restoring.isInProgress()) {
      return new Fenced();
    }
    snapshots.save(keys, part);
    return new Done();
  }

  Object deleteSnapshots(String id, long writer, Range range) throws IOException {
    var keys = new EntityKeys(id);
    if (!writers.allows(events.head(keys), writer)) {
      return new Fenced();
    }
    snapshots.delete(keys, range);
    return new Done();
  }
}

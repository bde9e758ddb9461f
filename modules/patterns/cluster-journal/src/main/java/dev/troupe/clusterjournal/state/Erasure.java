package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin.Erase;
import dev.troupe.clusterjournal.protocol.Admin.ErasureStep;
import dev.troupe.clusterjournal.protocol.Admin.PlanErasure;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.clusterjournal.state.EntityKeys.StoredEvent;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Erases an entity from its group's tree, in steps of bounded size. Members differ in which deleted
 * events they still have, so a step is a range of sequence numbers and not a number of events.
 */
@API(status = API.Status.INTERNAL)
public record Erasure(
    LsmTree tree,
    PositionIndex order,
    EntityEvents events,
    EntitySnapshots snapshots,
    EntityStates states,
    EntityRows rows,
    Writers writers) {

  public static final int EVENTS_PER_STEP = 1000;

  ErasureStep plan(PlanErasure query) throws IOException {
    var keys = new EntityKeys(query.id());
    int count = 0;
    for (Entries at = tree.family(keys.event(query.after() + 1)); at.next(); ) {
      if (++count == EVENTS_PER_STEP) {
        return new ErasureStep(EntityKeys.number(at.key()), List.of());
      }
    }
    var unindexed = new ArrayList<Kind>();
    if (events.head(keys).highest() > 0 && order.listing(Kind.IDS, keys).isEmpty()) {
      unindexed.add(Kind.IDS);
    }
    if (states.read(query.id()).revision() > 0 && order.listing(Kind.STATE_IDS, keys).isEmpty()) {
      unindexed.add(Kind.STATE_IDS);
    }
    return new ErasureStep(Long.MAX_VALUE, unindexed);
  }

  public Object apply(Erase step) throws IOException {
    var keys = new EntityKeys(step.id());
    Head head = events.head(keys);
    if (!writers.allows(head, step.writer())) {
      return head.equals(Head.NONE) ? new Done() : new Fenced(); // NONE: a retry of the last step
    }
    removeEvents(keys, step);
    rows.erase(keys);
    if (step.upTo() < Long.MAX_VALUE) {
      // Hide the rest, so that neither a recovery nor a backup finds a part of the history.
      tree.put(keys.head(), head.with(head.highest(), head.highest()).bytes());
      snapshots.delete(keys, Range.ANY);
      return new Done();
    }
    states.unlist(step.id());
    for (Kind kind : List.of(Kind.IDS, Kind.STATE_IDS)) {
      order.listing(kind, keys).ifPresent(position -> order.remove(kind, position));
    }
    step.listed().forEach(entry -> order.remove(entry.kind(), entry.position()));
    var rest = new ArrayList<byte[]>();
    for (byte[] family : keys.familiesWithoutEvents()) {
      for (Entries at = tree.family(family); at.next(); ) {
        rest.add(at.key());
      }
    }
    rest.forEach(tree::delete);
    return new Done();
  }

  private void removeEvents(EntityKeys keys, Erase step) throws IOException {
    var positions = new TreeMap<Long, Long>();
    for (Entries at = tree.family(keys.event(step.after() + 1));
        at.next() && EntityKeys.number(at.key()) <= step.upTo(); ) {
      positions.put(EntityKeys.number(at.key()), StoredEvent.position(at.value()));
    }
    positions.forEach(
        (number, position) -> {
          tree.delete(keys.event(number));
          order.remove(Kind.EVENTS, position);
        });
  }
}

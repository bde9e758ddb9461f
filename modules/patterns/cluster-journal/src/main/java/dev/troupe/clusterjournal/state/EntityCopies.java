package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Entities;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.PlacedState;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadEntities;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.clusterjournal.state.EntityKeys.StoredEvent;
import dev.troupe.journal.EventCodec;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Reads and writes whole entities, for a restore. */
record EntityCopies(
    LsmTree tree,
    PositionIndex order,
    EntityEvents events,
    EntitySnapshots snapshots,
    EntityStates states) {

  /** The limit of a reply, which must fit into a frame. A larger item is sent alone. */
  private static final int PAGE_BYTES = 100_000;

  /** The encoding overhead of an item. */
  private static final int FRAME_BYTES = 100;

  /** Bounds the work per reply, during which the member does nothing else. */
  private static final int MAX_IDS = 100;

  private static final class Page {
    private final List<Entity> entities = new ArrayList<>();
    private int bytes;
    private boolean isEmpty = true;
    private boolean isFull;

    boolean hasSpace() {
      return !isFull && bytes < PAGE_BYTES;
    }

    boolean takes(int size) {
      isFull |= !(isEmpty && entities.isEmpty()) && bytes + size > PAGE_BYTES;
      if (!isFull) {
        isEmpty = false;
        bytes += size;
      }
      return !isFull;
    }
  }

  /**
   * @param needed see {@link Consumers#needed()}
   */
  Entities read(ReadEntities query, LongPredicate needed) throws IOException {
    var page = new Page();
    var next = Optional.of(query);
    for (int ids = 0; next.isPresent() && page.hasSpace() && ids < MAX_IDS; ids++) {
      String id = next.get().id();
      next =
          query.slices().overlap(Slices.of(id))
              ? read(next.get(), needed, page)
              : next(new EntityKeys(id));
    }
    return new Entities(page.entities, next);
  }

  /** Adds an id to the page, and returns where to continue. */
  private Optional<ReadEntities> read(ReadEntities from, LongPredicate needed, Page page)
      throws IOException {
    String id = from.id();
    var keys = new EntityKeys(id);
    Head head = events.head(keys);
    page.bytes += FRAME_BYTES + 3 * id.length();
    Optional<PlacedState> state =
        from.after() == ReadEntities.NOTHING ? states.copy(id) : Optional.empty();
    if (state.isPresent()
        && !page.takes(
            ChunkedValue.sizeOf(state.get().bytes()) + Journal.maxBytes(state.get().tags()))) {
      return Optional.of(from);
    }
    var placed = new ArrayList<Placed>();
    long last = Math.max(from.after(), needed == Consumers.NONE ? head.deletedTo() : 0);
    for (Entries at = tree.family(keys.event(last + 1)); at.next(); ) {
      var stored = StoredEvent.of(at.value());
      long number = EntityKeys.number(at.key());
      if (number <= head.deletedTo() && !needed.test(stored.position())) {
        last = number; // garbage; it counts, to bound the work per page
        if (page.takes(FRAME_BYTES)) {
          continue;
        }
        page.entities.add(entity(id, head, placed, state, Found.NONE));
        return Optional.of(new ReadEntities(id, last));
      }
      var reference = ChunkedValue.of(stored.bytes());
      var tags =
          reference.isPresent()
              ? order.tags(Kind.EVENTS, stored.position())
              : EventCodec.tags(id, number, stored.bytes());
      var event = new Event(number, tags, stored.bytes());
      // The chunks count, because a backup holds those of one page in memory.
      int chunks = reference.map(ChunkedValue::size).orElse(0);
      if (!page.takes(FRAME_BYTES + event.maxEncodedBytes() + chunks)) {
        page.entities.add(entity(id, head, placed, state, Found.NONE));
        return Optional.of(new ReadEntities(id, last));
      }
      placed.add(new Placed(stored.position(), event));
      last = number;
    }
    Found newest = snapshots.newest(keys, Range.ANY);
    if (head.highest() > 0 || state.isPresent() || newest.parts() > 0) {
      page.entities.add(entity(id, head, placed, state, newest));
    }
    return next(keys);
  }

  private static Entity entity(
      String id, Head head, List<Placed> events, Optional<PlacedState> state, Found newest) {
    return new Entity(id, head.highest(), head.deletedTo(), events, state, newest);
  }

  private Optional<ReadEntities> next(EntityKeys keys) throws IOException {
    Entries behind = tree.from(keys.end());
    return behind.next()
        ? EntityKeys.id(behind.key()).map(id -> new ReadEntities(id, ReadEntities.NOTHING))
        : Optional.empty();
  }

  /**
   * Restores an entity at its original positions, so that consumers' offsets stay valid. Any
   * existing claim is fenced, because its actor has not seen these events.
   */
  void put(Entity entity) throws IOException {
    String id = entity.id();
    var keys = new EntityKeys(id);
    Head head = events.head(keys);
    if (head.highest() == 0 && entity.highest() > 0) {
      order.list(Kind.IDS, id);
    }
    for (Placed placed : entity.events()) {
      long position = placed.position();
      Event event = placed.event();
      tree.put(keys.event(event.number()), new StoredEvent(position, event.bytes()).stored());
      order.put(Kind.EVENTS, position, id, event.number(), event.tags());
    }
    var now =
        new Head(
            Math.max(head.highest(), entity.highest()),
            Math.max(head.deletedTo(), entity.deletedTo()),
            Journal.NO_WRITER,
            0);
    tree.put(keys.head(), now.bytes());
    if (entity.state().isPresent()) {
      states.put(id, entity.state().get());
    }
  }
}

package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.clusterjournal.state.EntityKeys.StoredEvent;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Reads the events of persistent actors from their group's tree. */
record EntityEvents(LsmTree tree) {

  /** The limit of a reply, which must fit into a frame. A larger event is sent alone. */
  private static final int PAGE_BYTES = 100_000;

  Head head(EntityKeys keys) throws IOException {
    return tree.get(keys.head()).map(Head::of).orElse(Head.NONE);
  }

  /**
   * Returns an event for a consumer, unless it was deleted and every consumer has passed it.
   *
   * @param needed see {@link Consumers#needed()}
   */
  Optional<byte[]> find(String id, long number, long position, LongPredicate needed)
      throws IOException {
    var keys = new EntityKeys(id);
    boolean isDeleted = number <= head(keys).deletedTo();
    return tree.get(keys.event(number))
        .map(StoredEvent::of)
        .filter(it -> it.position() == position) // otherwise the id was erased and used again
        .filter(it -> !isDeleted || needed.test(position))
        .map(StoredEvent::bytes);
  }

  Page read(ReadEvents query) throws IOException {
    var keys = new EntityKeys(query.id());
    var events = new ArrayList<Event>();
    int bytes = 0;
    long position = 0;
    byte[] first = keys.event(Math.max(query.from(), head(keys).deletedTo() + 1));
    for (Entries at = tree.family(first); at.next(); ) {
      long number = EntityKeys.number(at.key());
      byte[] value = StoredEvent.of(at.value()).bytes();
      bytes += value.length;
      if (number > query.to()) {
        break;
      }
      if (bytes > PAGE_BYTES && !events.isEmpty()) {
        return new Page(events, false, position);
      }
      if (events.isEmpty()) {
        position = StoredEvent.position(at.value());
      }
      events.add(new Event(number, List.of(), value));
    }
    return new Page(events, true, position);
  }
}

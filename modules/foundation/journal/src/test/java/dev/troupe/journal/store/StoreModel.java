package dev.troupe.journal.store;

import dev.troupe.log.segment.LogReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a journal should hold: for each id its events by number, and the highest number; and the
 * order in which all events came.
 */
record StoreModel(
    Map<String, Map<Long, String>> events, Map<String, Long> highest, List<Event> order) {

  record Event(String id, long number) {}

  static final List<String> IDS = List.of("a", "b", "c", "d");

  StoreModel() {
    this(new TreeMap<>(), new TreeMap<>(), new ArrayList<>());
    for (String id : IDS) {
      events.put(id, new TreeMap<>());
      highest.put(id, 0L);
    }
  }

  StoreModel copy() {
    StoreModel copy = new StoreModel();
    events.forEach((id, numbered) -> copy.events.get(id).putAll(numbered));
    copy.highest.putAll(highest);
    copy.order.addAll(order);
    return copy;
  }

  void write(String id, List<String> texts) {
    for (String text : texts) {
      events.get(id).put(highest.merge(id, 1L, Long::sum), text);
      order.add(new Event(id, highest.get(id)));
    }
  }

  void delete(String id, long to) {
    events.get(id).keySet().removeIf(number -> number <= to);
    order.removeIf(event -> event.id().equals(id) && event.number() <= to);
  }

  /** Reads a store's content through its index and its log. */
  static StoreModel of(JournalStore store) throws IOException {
    StoreModel found = new StoreModel();
    try (LogReader reader = store.newReader()) {
      found.order.addAll(order(store, reader));
      for (String id : IDS) {
        found.highest.put(id, store.highestSequenceNr(id));
        for (long address : store.addresses(id, 0, Long.MAX_VALUE, Integer.MAX_VALUE)) {
          JournalRecord.Write write =
              (JournalRecord.Write) JournalRecord.decode(reader.read(address));
          for (int i = 0; i < write.events().size(); i++) {
            if (write.first() + i > store.deletedTo(id)) {
              found.events.get(id).put(write.first() + i, text(write.events().get(i)));
            }
          }
        }
      }
    }
    return found;
  }

  /** Reads in small pages, as a query does. */
  private static List<Event> order(JournalStore store, LogReader reader) throws IOException {
    var order = new ArrayList<Event>();
    var all = new Selection(id -> true, Optional.empty());
    Page page = store.page(0, all, 3);
    while (true) {
      for (Page.Place place : page.places()) {
        var write = (JournalRecord.Write) JournalRecord.decode(reader.read(place.address()));
        for (long number = write.first(); number <= write.last(); number++) {
          if (number > place.deletedTo()) {
            order.add(new Event(write.persistenceId(), number));
          }
        }
      }
      if (page.seenTo() == page.newest()) {
        return order;
      }
      page = store.page(page.seenTo(), all, 3);
    }
  }

  static List<byte[]> bytes(List<String> texts) {
    List<byte[]> all = new ArrayList<>();
    texts.forEach(text -> all.add(text.getBytes(StandardCharsets.UTF_8)));
    return all;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}

package dev.troupe.consensus.replicatedlog.storage;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.Internal.Loaded;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.pekko.PluginAccess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A sparse index from log indexes to the journal's events, through which lagging members are served
 * from the disk. It covers the events that were replayed or written since this member started.
 */
final class LogPages {

  private static final int PAGE_BYTES = 512 << 10;

  /**
   * Events that appended consecutive entries. After a truncation, the next page overrides the last
   * of them.
   *
   * @param previousTerm the term of the entry before the first
   */
  private record Page(long previousTerm, long firstEvent, long lastEvent, long bytes) {}

  /** By the index of the first entry. */
  private final TreeMap<Long, Page> pages = new TreeMap<>();

  private boolean isLastPageOpen;

  /** Indexes an event before it is applied to the log. */
  void add(long sequenceNr, Event event, StoredLog log) {
    if (event instanceof Event.Appended(var entries)) {
      if (!isLastPageOpen || pages.isEmpty()) {
        pages.tailMap(log.last(), false).clear();
        pages.put(log.last() + 1, new Page(log.lastTerm(), sequenceNr, sequenceNr, 0));
      }
      Page last = pages.lastEntry().getValue();
      long bytes = last.bytes() + entries.stream().mapToLong(Entry::bytes).sum();
      pages.put(
          pages.lastKey(), new Page(last.previousTerm(), last.firstEvent(), sequenceNr, bytes));
      isLastPageOpen = bytes < PAGE_BYTES;
    } else if (event instanceof Event.Installed) {
      pages.clear();
    } else if (event instanceof Event.Truncated) {
      closePage();
    }
  }

  void closePage() {
    isLastPageOpen = false;
  }

  /**
   * Drops the pages up to an event, except those from a needed index on if they fit the bound.
   *
   * @return the last event that may be deleted
   */
  long release(long upTo, Collection<Long> needed, long maxBytes) {
    long released = upTo;
    for (long index : needed) {
      var first = pages.floorEntry(index);
      if (first != null
          && pages.tailMap(first.getKey()).values().stream().mapToLong(Page::bytes).sum()
              <= maxBytes) {
        released = Math.min(released, first.getValue().firstEvent() - 1);
      }
    }
    while (!pages.isEmpty() && pages.firstEntry().getValue().firstEvent() <= released) {
      pages.pollFirstEntry();
    }
    return released;
  }

  /** Returns an actor that reads the requested entries up to the end of their page, and replies. */
  Behavior<Object> reader(
      Effect.Load load, PluginAccess plugins, ActorRef<? super Loaded> replyTo) {
    var page = pages.floorEntry(load.from());
    long end =
        Math.min(
            load.to() + 1,
            Optional.ofNullable(pages.higherKey(load.from())).orElse(Long.MAX_VALUE));
    var missing = new Loaded(load.follower(), load.from(), 0, List.of());
    return Behaviors.setup(
        context -> {
          if (page == null) {
            replyTo.tell(missing);
            return Behaviors.stopped();
          }
          Page events = page.getValue();
          plugins.replyingTo(context).replay(events.firstEvent(), events.lastEvent());
          var read = new ArrayList<Entry>();
          return Behaviors.receiveMessage(
              message -> {
                if (PluginAccess.translate(message) instanceof PluginAccess.Replayed(var event)) {
                  if (event.payload() instanceof Event.Appended(var entries)) {
                    entries.stream().filter(it -> it.index() < end).forEach(read::add);
                  }
                  return Behaviors.same();
                }
                // The replay may have failed, or a deletion may have overtaken it.
                int skipped = (int) (load.from() - page.getKey());
                if (read.size() <= skipped
                    || read.getLast().index() != page.getKey() + read.size() - 1) {
                  replyTo.tell(missing);
                } else {
                  long term = skipped == 0 ? events.previousTerm() : read.get(skipped - 1).term();
                  replyTo.tell(
                      new Loaded(
                          load.follower(), load.from(), term, read.subList(skipped, read.size())));
                }
                return Behaviors.stopped();
              });
        });
  }
}

package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apiguardian.api.API;

/** The directory of an actor's pages, which is part of its state. Mutable. */
@API(status = API.Status.INTERNAL)
public final class Pages {

  /**
   * @param first the lowest key
   * @param last the highest key
   * @param due the earliest time at which an item must be activated, in epoch milliseconds
   */
  public record Page(String first, String last, int slot, long sequenceNr, int size, long due) {}

  /**
   * The persisted event that replaces a page.
   *
   * @param passivated the items that leave the heap
   * @param outdated the items of the new pages that have changed during the write
   */
  public record Rewritten(
      Optional<Page> old, List<Page> pages, List<String> passivated, List<String> outdated)
      implements Wire {}

  private final NavigableMap<String, Page> byKey = new TreeMap<>();
  private final NavigableSet<Page> byDue =
      new TreeSet<>(Comparator.comparingLong(Page::due).thenComparingInt(Page::slot));
  private final BitSet slots = new BitSet();

  /** The items that were activated, so that their copy in a page no longer counts. */
  private final NavigableSet<String> outdated = new TreeSet<>();

  private long stored;

  /** Applies the event, or a {@link #snapshot}. */
  public void apply(Rewritten event) {
    event
        .old()
        .ifPresent(
            page -> {
              byKey.remove(page.first());
              byDue.remove(page);
              slots.clear(page.slot());
              stored -= page.size();
              outdatedIn(page).clear();
            });
    for (Page page : event.pages()) {
      byKey.put(page.first(), page);
      byDue.add(page);
      slots.set(page.slot());
      stored += page.size();
    }
    outdated.addAll(event.outdated());
  }

  /** Records that an item is back in the heap. */
  public void activated(String key) {
    outdated.add(key);
  }

  public Rewritten snapshot() {
    return new Rewritten(
        Optional.empty(), List.copyOf(byKey.values()), List.of(), List.copyOf(outdated));
  }

  /** Returns the number of passivated items. */
  public long items() {
    return stored - outdated.size();
  }

  /** Returns the number of pages. */
  public int size() {
    return byKey.size();
  }

  /** Returns the page that has the key, or would get it; empty if there are no pages. */
  Optional<Page> of(String key) {
    return Optional.ofNullable(byKey.floorEntry(key))
        .or(() -> Optional.ofNullable(byKey.firstEntry()))
        .map(Map.Entry::getValue);
  }

  /** Returns the pages that have at least this many items above the key, or all that there are. */
  List<Page> after(String key, int items) {
    var found = new ArrayList<Page>();
    var rest = byKey.tailMap(of(key).map(Page::first).orElse(key)).values().iterator();
    for (int missing = items; missing > 0 && rest.hasNext(); ) {
      Page page = rest.next();
      found.add(page);
      missing -= page.first().compareTo(key) > 0 ? page.size() - outdatedIn(page).size() : 0;
    }
    return found;
  }

  Optional<Page> nextDue() {
    return byDue.isEmpty() ? Optional.empty() : Optional.of(byDue.first());
  }

  NavigableSet<String> outdated() {
    return outdated;
  }

  private Set<String> outdatedIn(Page page) {
    return outdated.subSet(page.first(), true, page.last(), true);
  }

  int freeSlotAfter(int slot) {
    return slots.nextClearBit(slot + 1);
  }
}

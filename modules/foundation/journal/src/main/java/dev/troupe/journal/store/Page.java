package dev.troupe.journal.store;

import java.util.List;
import org.apiguardian.api.API;

/**
 * One page of a query.
 *
 * @param places the selected writes, in write order
 * @param seenTo the position after which the query continues
 * @param newest a position that no event followed when the page was read
 */
@API(status = API.Status.INTERNAL)
public record Page(List<Place> places, long seenTo, long newest) {

  public Page {
    places = List.copyOf(places);
  }

  /**
   * The location of a write.
   *
   * @param position the position of its first event; the others follow without a gap
   * @param deletedTo its events up to this sequence number are deleted
   * @param address its current address, for a reader
   */
  public record Place(long position, long deletedTo, long address) {}
}

package dev.troupe.clusterjournal.protocol;

import java.time.Instant;
import java.util.SortedMap;
import org.apiguardian.api.API;

/**
 * The records of a backup. Each file begins and ends with a {@link Point}. Between two points are
 * the sections that lead from one to the other. Stored, so names and fields must not change.
 */
@API(status = API.Status.INTERNAL)
public final class Archive {

  private Archive() {}

  /**
   * A state that all groups had at one instant.
   *
   * @param id random
   * @param at a time shortly after that instant, in epoch milliseconds
   * @param origin the serial number from which the increments lead here without a break
   * @param lostDisks their number. A forced new cluster can reuse both an index and its term
   * @param groups by name
   */
  public record Point(
      long id, long at, long origin, int lostDisks, SortedMap<String, Mark> groups) {
    public Instant time() {
      return Instant.ofEpochMilli(at);
    }
  }

  /**
   * The last entry of a group at a point.
   *
   * @param captured the index at which its whole state was last written to an increment
   */
  public record Mark(long index, long term, long captured) {}

  /**
   * Precedes the {@link Data} of a group: either its whole state, or a transcript of its entries.
   *
   * @param index the last entry that the data reflects
   */
  public record Section(String group, boolean whole, long index, int featureLevel) {}

  /**
   * Some bytes of a section.
   *
   * @param ids the persistence ids that begin here, in the whole state of a group of the journal
   * @param events likewise
   */
  public record Data(byte[] bytes, int ids, int events) {}
}

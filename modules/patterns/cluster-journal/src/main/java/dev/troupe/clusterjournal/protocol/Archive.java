package dev.troupe.clusterjournal.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
   * @param origin the id of the point from which increments lead here without a break. In format
   *     version 5 it is the serial number of that increment
   * @param lostDisks their number, plus the point's {@code Generation}. A forced new cluster and a
   *     rollback can reuse both an index and its term
   * @param groups by name
   * @param details empty in format version 5
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  public record Point(
      long id,
      long at,
      long origin,
      int lostDisks,
      SortedMap<String, Mark> groups,
      Optional<Details> details) {
    /** Returns the time that names this point. It has every write that was acknowledged before. */
    public Instant time() {
      return Instant.ofEpochMilli(details.map(Details::began).orElse(at));
    }
  }

  /**
   * What a point says about the rest of its backup, so that a reader need not guess it.
   *
   * @param began a time shortly before the point's instant, in epoch milliseconds
   * @param spacing the intended time between two points, in milliseconds
   * @param base the name of the point of the newest base that was complete; empty for none
   * @param omitted the groups that existed, and that too few nodes ran to read them
   */
  public record Details(long began, long spacing, String base, List<String> omitted) {}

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

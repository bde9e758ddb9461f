package dev.troupe.clusterjournal.protocol;

import java.util.Optional;
import org.apiguardian.api.API;

/** An inclusive range of Pekko's slices of persistence ids. Stored in logs. */
@API(status = API.Status.INTERNAL)
public record Slices(int from, int to) {

  /** Pekko's fixed number of slices. */
  public static final int COUNT = 1024;

  public static final Slices ALL = new Slices(0, COUNT - 1);

  /** Validates a range that a caller has passed. */
  public static Slices checked(int from, int to) {
    if (from < 0 || from > to || to > ALL.to()) {
      throw new IllegalArgumentException(
          "invalid slice range %d to %d: slices go from 0 to %d, and sliceRanges(n) divides them into n ranges"
              .formatted(from, to, ALL.to()));
    }
    return new Slices(from, to);
  }

  /** Returns the same slice as Pekko does. */
  public static int slice(String persistenceId) {
    return Math.abs(persistenceId.hashCode() % COUNT);
  }

  /** Returns the slice of the write that has this position in the journal. */
  public static int slice(long position) {
    return (int) (position % COUNT);
  }

  /** Returns the single slice of this id. */
  public static Slices of(String id) {
    int slice = slice(id);
    return new Slices(slice, slice);
  }

  /** Returns a group's initial slices, given the initial number of groups. */
  public static Slices ofGroup(int group, int initialGroups) {
    int size = ALL.size() / initialGroups;
    return new Slices(group * size, (group + 1) * size - 1);
  }

  public int size() {
    return to - from + 1;
  }

  public boolean has(int slice) {
    return slice >= from && slice <= to;
  }

  public boolean overlap(Slices others) {
    return from <= others.to && others.from <= to;
  }

  /** Returns the slices that remain after a prefix of them. */
  public Optional<Slices> after(Slices first) {
    return first.to < to ? Optional.of(new Slices(first.to + 1, to)) : Optional.empty();
  }
}

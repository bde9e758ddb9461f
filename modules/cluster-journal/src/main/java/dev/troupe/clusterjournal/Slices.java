package dev.troupe.clusterjournal;

import java.util.Optional;

/** Some of Pekko's slices of persistence ids, in a row; both ends belong to them. Stored. */
record Slices(int from, int to) {

  static final Slices ALL = new Slices(0, ClusterJournalSettings.SLICES - 1);

  /** The one of this id. */
  static Slices of(String id) {
    int slice = ClusterJournalSettings.slice(id);
    return new Slices(slice, slice);
  }

  /** What a group has at first, of a journal that is begun with so many. */
  static Slices ofGroup(int group, int begunWith) {
    int size = ALL.size() / begunWith;
    return new Slices(group * size, (group + 1) * size - 1);
  }

  int size() {
    return to - from + 1;
  }

  boolean has(int slice) {
    return slice >= from && slice <= to;
  }

  boolean overlap(Slices others) {
    return from <= others.to && others.from <= to;
  }

  /** Those that are left when the first ones are taken. */
  Optional<Slices> after(Slices first) {
    return first.to < to ? Optional.of(new Slices(first.to + 1, to)) : Optional.empty();
  }
}

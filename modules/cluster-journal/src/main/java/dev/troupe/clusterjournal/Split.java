package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Question;
import java.util.List;
import java.util.Optional;

/**
 * How a group hands half of its slices to a new one, while it serves them: {@link Expect}, {@link
 * Begin}, {@link Take} until the new one has caught up, {@link Seal}, {@link Take} the rest, {@link
 * End}. Each step may be asked for twice, late, and by several nodes. Stored in logs: names and
 * fields stay as they are.
 */
final class Split {

  private Split() {}

  /** These slices are that group's. */
  record Share(int group, Slices slices) {}

  /** Each is answered by the group's {@link Standing}. */
  sealed interface Step extends Change {}

  /**
   * To the new group, which must be empty.
   *
   * @param groups with which the journal was begun
   */
  record Expect(Share share, int groups) implements Step {}

  /** To the old group: from now on it notes what changes in the share. */
  record Begin(Share share) implements Step {}

  /**
   * To the new group, which serves once it has the last parcel.
   *
   * @param number of the parcels before it; any other than the next one changes nothing
   */
  record Take(long number, Parcel parcel) implements Step {}

  /** To the old group: it serves the share no more. */
  record Seal(Share share) implements Step {}

  /** To the old group: it may forget the share. */
  record End(Share share) implements Step {}

  sealed interface Look extends Question {}

  record ReadStanding() implements Look {}

  /**
   * @param bytes about how large it may be
   */
  record ReadParcel(Share share, Cursor from, int bytes) implements Look {}

  /**
   * A place in the old group's tree.
   *
   * @param offset in the value of the key
   */
  record Cursor(byte[] key, int offset) {

    static final Cursor FIRST = new Cursor(new byte[0], 0);
  }

  /**
   * @param offset where the bytes are in a value that no parcel holds; else 0
   * @param bytes none: the key was deleted
   */
  record Piece(byte[] key, int offset, Optional<byte[]> bytes) {}

  /**
   * @param caughtUp whether there was nothing behind it
   * @param last whether there never will be
   * @param position up to which readers may have got in the old group
   */
  record Parcel(List<Piece> pieces, Cursor next, boolean caughtUp, boolean last, long position) {}

  /**
   * @param parcels how many were taken
   * @param whole whether the last one was
   */
  record Taking(Share share, long parcels, Cursor next, boolean whole) {}

  record Giving(Share share, boolean sealed) {}

  /**
   * What a group has had to do with splits.
   *
   * @param taking none, if the journal was begun with it
   */
  record Standing(Optional<Taking> taking, Optional<Giving> giving, List<Share> given) {

    static final Standing NONE = new Standing(Optional.empty(), Optional.empty(), List.of());
  }

  // Answers to anybody; nothing was done.

  /** Some of what was asked for is there. */
  record Moved(Share share) {}

  /** The new group has not got the last parcel yet. */
  record NotYet() {}
}

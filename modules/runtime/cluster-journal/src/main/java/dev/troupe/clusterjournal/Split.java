package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Question;
import java.util.List;
import java.util.Optional;

/**
 * The protocol by which a group moves half of its slices to a new group while it keeps serving
 * them: {@link Expect}, {@link Begin}, {@link Take} until the new group has caught up, {@link
 * Seal}, {@link Take} the rest, and {@link End}. Any step may arrive twice, late, or from several
 * nodes. These records are stored in logs, so their names and fields must not change.
 */
final class Split {

  private Split() {}

  /** Slices and the group that has them. */
  record Share(int group, Slices slices) {}

  /** The reply to every step is the group's {@link Standing}. */
  sealed interface Step extends Change {}

  /**
   * Prepares the new group, which must be empty.
   *
   * @param groups the initial number of groups
   */
  record Expect(Share share, int groups) implements Step {}

  /** Makes the old group record every change to the moving slices. */
  record Begin(Share share) implements Step {}

  /**
   * Gives the new group a batch of data. It starts serving after the last one.
   *
   * @param number counts the parcels from 0; any but the expected number is ignored
   */
  record Take(long number, Parcel parcel) implements Step {}

  /** Makes the old group stop serving the slices. */
  record Seal(Share share) implements Step {}

  /** Allows the old group to drop the slices. */
  record End(Share share) implements Step {}

  sealed interface Look extends Question {}

  record ReadStanding() implements Look {}

  /**
   * @param bytes the approximate size limit
   */
  record ReadParcel(Share share, Cursor from, int bytes) implements Look {}

  /**
   * A position in the old group's tree.
   *
   * @param offset within the key's value
   */
  record Cursor(byte[] key, int offset) {

    static final Cursor FIRST = new Cursor(new byte[0], 0);
  }

  /**
   * @param offset within a value that is too large for one parcel; otherwise 0
   * @param bytes empty if the key was deleted
   */
  record Piece(byte[] key, int offset, Optional<byte[]> bytes) {}

  /**
   * A batch of the old group's data.
   *
   * @param caughtUp whether nothing followed it when it was read
   * @param last whether nothing ever will
   * @param position consumers may have read this far in the old group
   */
  record Parcel(List<Piece> pieces, Cursor next, boolean caughtUp, boolean last, long position) {}

  /**
   * @param parcels the number received
   * @param whole whether the last one was received
   */
  record Taking(Share share, long parcels, Cursor next, boolean whole) {}

  record Giving(Share share, boolean sealed) {}

  /**
   * The state of a group's splits.
   *
   * @param taking empty for one of the initial groups
   */
  record Standing(Optional<Taking> taking, Optional<Giving> giving, List<Share> given) {

    static final Standing NONE = new Standing(Optional.empty(), Optional.empty(), List.of());
  }

  // Replies to any request, which was not applied

  /** Some of the requested slices have moved to this group. */
  record Moved(Share share) {}

  /** The new group has not received the last parcel yet. */
  record NotYet() {}
}

package dev.troupe.clusterjournal.protocol;

import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The protocol by which a group moves half of its slices to a new group while it keeps serving
 * them: {@link Expect}, {@link Begin}, {@link Take} until the new group has caught up, {@link
 * Seal}, {@link Take} the rest, and {@link End}. Any step may arrive twice, late, or from several
 * nodes. These records are stored in logs, so their names and fields must not change.
 */
@API(status = API.Status.INTERNAL)
public final class Split {

  private Split() {}

  /** Slices and the group that has them. */
  public record Share(int group, Slices slices) {}

  /** The reply to every step is the group's {@link Standing}. */
  public sealed interface Step extends Change {}

  /**
   * Prepares the new group, which must be empty.
   *
   * @param groups the initial number of groups
   */
  public record Expect(Share share, int groups) implements Step {}

  /** Makes the old group record every change to the moving slices. */
  public record Begin(Share share) implements Step {}

  /**
   * Gives the new group a batch of data. It starts serving after the last one.
   *
   * @param number counts the parcels from 0; any but the expected number is ignored
   */
  public record Take(long number, Parcel parcel) implements Step {}

  /** Makes the old group stop serving the slices. */
  public record Seal(Share share) implements Step {}

  /** Allows the old group to drop the slices. */
  public record End(Share share) implements Step {}

  public sealed interface Look extends Query {}

  public record ReadStanding() implements Look {}

  /**
   * @param bytes the approximate size limit
   */
  public record ReadParcel(Share share, Cursor from, int bytes) implements Look {}

  /**
   * A position in the old group's tree.
   *
   * @param offset within the key's value
   */
  public record Cursor(byte[] key, int offset) {

    public static final Cursor FIRST = new Cursor(new byte[0], 0);
  }

  /**
   * @param offset within a value that is too large for one parcel; otherwise 0
   * @param bytes empty if the key was deleted
   */
  public record Piece(byte[] key, int offset, Optional<byte[]> bytes) {}

  /**
   * A batch of the old group's data.
   *
   * @param caughtUp whether nothing followed it when it was read
   * @param last whether nothing ever will
   * @param position consumers may have read this far in the old group
   */
  public record Parcel(
      List<Piece> pieces, Cursor next, boolean caughtUp, boolean last, long position) {}

  /**
   * @param parcels the number received
   * @param whole whether the last one was received
   */
  public record Taking(Share share, long parcels, Cursor next, boolean whole) {}

  public record Giving(Share share, boolean sealed) {}

  /**
   * The state of a group's splits.
   *
   * @param taking empty for one of the initial groups
   */
  public record Standing(Optional<Taking> taking, Optional<Giving> giving, List<Share> given) {

    public static final Standing NONE = new Standing(Optional.empty(), Optional.empty(), List.of());
  }

  // Replies to any request, which was not applied

  /** Some of the requested slices have moved to this group. */
  public record Moved(Share share) {}

  /** The new group has not received the last parcel yet. */
  public record NotYet() {}
}

package dev.troupe.consensus.replicatedlog;

import dev.troupe.core.Bytes;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * A snapshot that has been captured and is serialized lazily, off the member's thread, because that
 * takes time in proportion to the size of the state.
 */
@API(status = API.Status.INTERNAL)
public final class Taken {

  private final long index;
  private final long term;
  private final Members members;

  /** Set to null after serialization, to release the captured state. */
  private Supplier<Bytes> image;

  private Snapshot whole;

  /**
   * @param image serializes the captured state
   */
  public Taken(long index, long term, Members members, Supplier<Bytes> image) {
    this.index = index;
    this.term = term;
    this.members = members;
    this.image = image;
  }

  public static Taken of(Snapshot whole) {
    return new Taken(whole.index(), whole.term(), whole.members(), whole::image);
  }

  public long index() {
    return index;
  }

  /** Returns the snapshot, serializing it on the first call. */
  public synchronized Snapshot whole() {
    if (whole == null) {
      whole = new Snapshot(index, term, members, image.get());
      image = null;
    }
    return whole;
  }
}

package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.core.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/**
 * A snapshot that is being received in chunks. It is discarded in a crash or a new term, because
 * two leaders' snapshots at the same index need not have the same bytes.
 */
final class IncomingSnapshot {

  private final long index;
  private final ByteArrayOutputStream image = new ByteArrayOutputStream();

  IncomingSnapshot(long index) {
    this.index = index;
  }

  boolean isOf(Chunk chunk) {
    return index == chunk.index();
  }

  long received() {
    return image.size();
  }

  /** Appends the chunk if it is the next one, and returns the snapshot once it is complete. */
  Optional<Snapshot> take(Chunk chunk) {
    if (chunk.offset() != received()) {
      return Optional.empty();
    }
    image.writeBytes(chunk.piece().array());
    return received() < chunk.total()
        ? Optional.empty()
        : Optional.of(
            new Snapshot(
                index, chunk.indexTerm(), chunk.members(), new Bytes(image.toByteArray())));
  }
}

package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.state.EntityKeys.StoredEvent;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.Optional;

/**
 * Stores the chunks of each {@link ChunkedValue} in its group's tree. {@link ChunkCollector}
 * removes them.
 */
record EntityChunks(LsmTree tree, EntityEvents events, EntityStates states, Writers writers) {

  /** Stores a chunk, unless the write that it belongs to would be rejected. Idempotent. */
  Object save(SaveChunk change, boolean isRestoring) throws IOException {
    var keys = new EntityKeys(change.id());
    ChunkId chunk = change.chunk();
    if (!isRestoring && chunk.ofState()) {
      if (change.writer() == Journal.NO_WRITER) {
        return new Done(); // a retry of a restore that has ended in this group
      }
      long revision = states.read(change.id()).revision();
      if (chunk.number() != revision + 1) {
        return EntityStates.conflict(change.id(), chunk.number(), revision);
      }
    } else if (!isRestoring && !writers.allows(events.head(keys), change.writer())) {
      return new Fenced();
    }
    tree.put(keys.chunk(chunk), change.bytes());
    return new Done();
  }

  /**
   * Returns whether an erasure has removed chunks of this state since they were saved. Only a first
   * revision can follow an erasure, and its first chunk is the oldest.
   */
  boolean wereErased(SaveState state) throws IOException {
    Optional<ChunkedValue> reference = ChunkedValue.of(state.bytes());
    if (reference.isEmpty() || states.read(state.id()).revision() != 0 || state.revision() != 1) {
      return false;
    }
    var first = new ChunkId(true, 1, reference.get().upload(), 0);
    return tree.get(new EntityKeys(state.id()).chunk(first)).isEmpty();
  }

  /** Returns a chunk, or no bytes if it was collected after its value was deleted or replaced. */
  Part read(ReadChunk query) throws IOException {
    var keys = new EntityKeys(query.id());
    Optional<byte[]> found = tree.get(keys.chunk(query.chunk()));
    if (found.isEmpty() && isInUse(query, keys)) {
      throw new IllegalStateException(
          "%s of persistence id %s is missing from this replica, so its snapshot or durable state cannot be read: restore a backup with restore-to"
              .formatted(query.chunk(), query.id()));
    }
    return new Part(found.orElse(new byte[0]));
  }

  private boolean isInUse(ReadChunk query, EntityKeys keys) throws IOException {
    ChunkId chunk = query.chunk();
    Optional<byte[]> value =
        chunk.ofState()
            ? Optional.of(states.read(query.id()).bytes())
            : tree.get(keys.event(chunk.number())).map(it -> StoredEvent.of(it).bytes());
    return value.flatMap(ChunkedValue::of).filter(it -> it.upload() == chunk.upload()).isPresent();
  }
}

package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.ChunkId;
import dev.troupe.clusterjournal.Journal.Part;
import dev.troupe.clusterjournal.Journal.ReadChunk;
import dev.troupe.clusterjournal.Journal.SaveChunk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Writes and reads the chunks of a {@link ChunkedValue}. Each value has one chunk in flight at a
 * time, so other requests pass between its chunks. Thread-safe.
 */
final class ChunkClient {

  /** The limit of a serialized durable state, and of the events of one atomic write. */
  static final int MAX_BYTES = 8 << 20;

  /** A reply with one chunk must fit into a frame. */
  private static final int MAX_CHUNK_BYTES = 100_000;

  /** The event or the state revision that has a value. */
  record Owner(String id, boolean isState, long number) {

    static Owner event(String id, long sequenceNr) {
      return new Owner(id, false, sequenceNr);
    }

    static Owner state(String id, long revision) {
      return new Owner(id, true, revision);
    }

    ChunkId chunk(ChunkedValue value, int index) {
      return new ChunkId(isState, number, value.upload(), index);
    }
  }

  /** A value that has to be written in chunks before its reference is. */
  record Upload(Owner owner, ChunkedValue reference, byte[] bytes) {}

  private final JournalGroups groups;
  private final int chunkBytes;

  ChunkClient(JournalGroups groups) {
    this.groups = groups;
    this.chunkBytes = Math.clamp(groups.maxBytes(), 1024, MAX_CHUNK_BYTES);
  }

  static void requireWithinLimit(String what, long bytes) {
    if (bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "%s has %d bytes after serialization, but the limit is %d: split it, or store the data elsewhere"
              .formatted(what, bytes, MAX_BYTES));
    }
  }

  Upload prepare(Owner owner, byte[] bytes) {
    int chunks = Math.ceilDiv(bytes.length, chunkBytes);
    return new Upload(owner, new ChunkedValue(groups.uniqueNumber(), bytes.length, chunks), bytes);
  }

  /**
   * Replicates the chunks.
   *
   * @param writer the fencing token. For a state, any number but {@link Claims#NOBODY}, which marks
   *     the chunks of a restore
   */
  CompletionStage<Object> write(Upload upload, long writer) {
    CompletionStage<Object> done = CompletableFuture.completedStage(null);
    for (int i = 0; i < upload.reference().chunks(); i++) {
      int index = i;
      done = done.thenCompose(before -> write(upload, writer, index));
    }
    return done;
  }

  private CompletionStage<Object> write(Upload upload, long writer, int index) {
    int from = index * chunkBytes;
    int to = Math.min(upload.bytes().length, from + chunkBytes);
    String id = upload.owner().id();
    ChunkId chunk = upload.owner().chunk(upload.reference(), index);
    return groups.write(
        id, new SaveChunk(id, writer, chunk, Arrays.copyOfRange(upload.bytes(), from, to)));
  }

  /**
   * Returns the value that stored bytes are or refer to; empty if it was deleted or replaced since
   * they were read.
   */
  CompletionStage<Optional<byte[]>> resolve(Owner owner, byte[] stored) {
    if (ChunkedValue.of(stored).isEmpty()) {
      return CompletableFuture.completedStage(Optional.of(stored));
    }
    return read(owner, stored, query -> groups.read(owner.id(), query, Part.class))
        .thenApply(all -> all.map(ChunkClient::join));
  }

  private static byte[] join(List<SaveChunk> chunks) {
    var value = ByteBuffer.allocate(chunks.stream().mapToInt(it -> it.bytes().length).sum());
    chunks.forEach(it -> value.put(it.bytes()));
    return value.array();
  }

  /**
   * Returns the chunks that stored bytes refer to, if any, as the commands that restore them. Empty
   * as in {@link #resolve}.
   */
  static CompletionStage<Optional<List<SaveChunk>>> read(
      Owner owner, byte[] stored, Function<ReadChunk, CompletionStage<Part>> group) {
    Optional<ChunkedValue> reference = ChunkedValue.of(stored);
    CompletionStage<Optional<List<SaveChunk>>> all =
        CompletableFuture.completedStage(Optional.of(new ArrayList<>()));
    for (int i = 0; i < reference.map(ChunkedValue::chunks).orElse(0); i++) {
      var query = new ReadChunk(owner.id(), owner.chunk(reference.get(), i));
      all =
          all.thenCompose(
              found ->
                  found.isEmpty()
                      ? CompletableFuture.completedStage(found)
                      : group.apply(query).thenApply(part -> add(found.get(), query, part)));
    }
    return all;
  }

  private static Optional<List<SaveChunk>> add(List<SaveChunk> all, ReadChunk query, Part part) {
    if (part.bytes().length == 0) {
      return Optional.empty();
    }
    all.add(new SaveChunk(query.id(), Claims.NOBODY, query.chunk(), part.bytes()));
    return Optional.of(all);
  }
}

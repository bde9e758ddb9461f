package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.ChunkedValue.Owner;
import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Stages;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/**
 * Writes and reads the chunks of a {@link ChunkedValue}. Each value has one chunk in flight at a
 * time, so other requests pass between its chunks. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public record ChunkClient(JournalRuntime groups) {

  /** The limit of a serialized durable state, and of the events of one atomic write. */
  static final int MAX_BYTES = 8 << 20;

  /** A reply with one chunk must fit into a frame. */
  private static final int MAX_CHUNK_BYTES = 100_000;

  /** A value that has to be written in chunks before its reference is. */
  public record Upload(Owner owner, ChunkedValue reference, byte[] bytes) {}

  private int chunkBytes() {
    return Math.clamp(groups.maxBytes(), 1024, MAX_CHUNK_BYTES);
  }

  public static void requireWithinLimit(String what, long bytes) {
    if (bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "%s has %d bytes after serialization, but the limit is %d: split it, or store the data elsewhere"
              .formatted(what, bytes, MAX_BYTES));
    }
  }

  public Upload prepare(Owner owner, byte[] bytes) {
    int chunks = Math.ceilDiv(bytes.length, chunkBytes());
    return new Upload(owner, new ChunkedValue(groups.uniqueNumber(), bytes.length, chunks), bytes);
  }

  /**
   * Replicates the chunks.
   *
   * @param writer that of the claim. For a state, any number but {@code Journal.NO_WRITER}, which
   *     marks the chunks of a restore
   */
  public CompletionStage<Void> write(Upload upload, long writer) {
    return Stages.inTurn(upload.reference().chunks(), index -> write(upload, writer, index));
  }

  private CompletionStage<Object> write(Upload upload, long writer, int index) {
    int from = index * chunkBytes();
    int to = Math.min(upload.bytes().length, from + chunkBytes());
    String id = upload.owner().id();
    ChunkId chunk = upload.owner().chunk(upload.reference(), index);
    return groups.write(
        id, new SaveChunk(id, writer, chunk, Arrays.copyOfRange(upload.bytes(), from, to)));
  }

  /**
   * Returns the value that stored bytes are or refer to; empty if it was deleted or replaced since
   * they were read.
   */
  public CompletionStage<Optional<byte[]>> resolve(Owner owner, byte[] stored) {
    return ChunkedValue.of(stored)
        .map(value -> read(owner, value, 0, ByteBuffer.allocate(value.size())))
        .orElse(completedStage(Optional.of(stored)));
  }

  private CompletionStage<Optional<byte[]>> read(
      Owner owner, ChunkedValue value, int index, ByteBuffer into) {
    if (index == value.chunks()) {
      return completedStage(Optional.of(into.array()));
    }
    return groups
        .read(owner.id(), new ReadChunk(owner.id(), owner.chunk(value, index)), Part.class)
        .thenCompose(
            chunk ->
                chunk.bytes().length == 0
                    ? completedStage(Optional.empty())
                    : read(owner, value, index + 1, into.put(chunk.bytes())));
  }
}

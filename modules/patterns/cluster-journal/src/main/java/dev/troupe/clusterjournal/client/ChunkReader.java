package dev.troupe.clusterjournal.client;

import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apiguardian.api.API;

/** Reads the chunks of a {@link ChunkedValue}, one at a time. */
@API(status = API.Status.INTERNAL)
public final class ChunkReader {

  /** The event or the state revision that has a value. */
  public record Owner(String id, boolean isState, long number) {

    public static Owner event(String id, long sequenceNr) {
      return new Owner(id, false, sequenceNr);
    }

    public static Owner state(String id, long revision) {
      return new Owner(id, true, revision);
    }

    public ChunkId chunk(ChunkedValue value, int index) {
      return new ChunkId(isState, number, value.upload(), index);
    }
  }

  private ChunkReader() {}

  /**
   * Returns the chunks that stored bytes refer to, if any, as the commands that restore them. Empty
   * if the value was deleted or replaced meanwhile.
   */
  public static CompletionStage<Optional<List<SaveChunk>>> read(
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
    all.add(new SaveChunk(query.id(), Journal.NO_WRITER, query.chunk(), part.bytes()));
    return Optional.of(all);
  }
}

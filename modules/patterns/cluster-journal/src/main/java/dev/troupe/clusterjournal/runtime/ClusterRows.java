package dev.troupe.clusterjournal.runtime;

import dev.troupe.clusterjournal.client.ActorClaim;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.RowRequests.Result;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.journal.rows.Rows;
import dev.troupe.journal.rows.Rows.Page;
import dev.troupe.journal.rows.Rows.Reader;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apiguardian.api.API;

/** Reads rows from this node's replica if that is current enough, and otherwise linearizably. */
@API(status = API.Status.INTERNAL)
public final class ClusterRows implements Rows {
  private final JournalRuntime groups;

  public ClusterRows(ActorSystem<?> system) {
    this.groups = JournalRuntime.in(system);
  }

  @Override
  public CompletionStage<Boolean> isAvailable(String id) {
    return Failures.orIfOlder(
        groups
            .ask(id, new RowRequests.Probe())
            .thenApply(any -> groups.maxBytes() > RowChanges.MAX_BYTES),
        false);
  }

  @Override
  public CompletionStage<List<Row>> get(Reader reader, List<String> keys) {
    var sorted = new TreeSet<>(keys);
    return read(reader, new RowRequests.Get(reader.id(), List.copyOf(sorted)))
        .thenCompose(
            first ->
                first.next().isEmpty()
                    ? CompletableFuture.completedStage(first.rows())
                    : get(reader, List.copyOf(sorted.tailSet(first.next().get(), false)))
                        .thenApply(
                            rest -> Stream.concat(first.rows().stream(), rest.stream()).toList()));
  }

  @Override
  public CompletionStage<Page> scan(Reader reader, String prefix, String after, int limit) {
    CompletionStage<Page> page =
        read(reader, new RowRequests.Scan(reader.id(), prefix, after, limit))
            .thenApply(it -> new Page(it.version(), it.rows(), it.next()));
    return reader.writer().isPresent()
        ? page
        : Failures.orIfOlder(page, new Page(0, List.of(), Optional.empty()));
  }

  private CompletionStage<Result> read(Reader reader, Journal.Query query) {
    if (reader.writer().isEmpty() && reader.minVersion() == 0) {
      return groups.read(reader.id(), query, Result.class);
    }
    return groups
        .readStale(reader.id(), query, Result.class)
        .thenCompose(
            local ->
                isCurrent(reader, local)
                    ? CompletableFuture.completedStage(local)
                    : groups
                        .read(reader.id(), query, Result.class)
                        .thenApply(it -> checked(reader, it)));
  }

  /** The token proves that the replica has the writer's history, also after a forced recovery. */
  private boolean isCurrent(Reader reader, Result result) {
    return result.version() >= reader.minVersion()
        && reader.writer().stream()
            .map(it -> groups.claims().own(reader.id(), Adapter.toClassic(it)))
            .map(claim -> claim.flatMap(ActorClaim::fencingToken))
            .allMatch(Optional.of(result.token())::equals);
  }

  private Result checked(Reader reader, Result result) {
    if (!isCurrent(reader, result)) {
      throw new IllegalStateException(
          "another actor has recovered %s since this one did, or a new cluster was forced"
              .formatted(reader.id()));
    }
    return result;
  }
}

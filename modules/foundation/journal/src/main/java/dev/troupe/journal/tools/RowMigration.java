package dev.troupe.journal.tools;

import dev.troupe.journal.rows.CopiedRows;
import dev.troupe.journal.rows.Rows;
import dev.troupe.pekko.PluginClient;
import dev.troupe.pekko.PluginClient.Replayed;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * Copies the rows of one id as {@link CopiedRows}, which any journal can store, and reads them
 * back.
 */
record RowMigration(Rows source, String id, PluginClient client, ActorRef target) {
  private static final CompletionStage<Done> DONE = CompletableFuture.completedStage(Done.done());

  /** Replaces an earlier copy, unless that is complete and current. */
  CompletionStage<Done> run() {
    return scan("")
        .thenCompose(
            first ->
                first.version() == 0 ? DONE : read(1).thenCompose(copy -> update(first, copy)));
  }

  private CompletionStage<Done> update(Rows.Page first, Replayed start) {
    if (start.events().isEmpty()) {
      return copy(first, start.highest() + 1);
    }
    return read(start.highest())
        .thenCompose(
            end ->
                payload(start).version() == first.version() && payload(end).last()
                    ? DONE
                    : client
                        .deleteEvents(target, CopiedRows.idFor(id), start.highest())
                        .thenCompose(deleted -> copy(first, start.highest() + 1)));
  }

  private CompletionStage<Done> copy(Rows.Page page, long number) {
    var rows = new CopiedRows(page.version(), page.rows(), page.next().isEmpty());
    var event =
        PersistentRepr.apply(
            rows.encode(),
            number,
            CopiedRows.idFor(id),
            "",
            false,
            ActorRef.noSender(),
            "migration");
    return client
        .write(target, List.of(List.of(event)))
        .thenCompose(written -> read(number))
        .thenCompose(
            stored -> {
              if (stored.events().isEmpty()
                  || !Arrays.equals(rows.encode(), payload(stored).encode())) {
                throw new IllegalStateException(
                    "cannot migrate %s: the target returns other rows than were written"
                        .formatted(id));
              }
              return rows.last()
                  ? DONE
                  : scan(page.next().orElseThrow()).thenCompose(next -> copy(next, number + 1));
            });
  }

  private CompletionStage<Rows.Page> scan(String after) {
    return source.scan(Rows.Reader.linearizable(id), "", after, Integer.MAX_VALUE);
  }

  private CompletionStage<Replayed> read(long from) {
    return client.replay(target, CopiedRows.idFor(id), from, 1);
  }

  private static CopiedRows payload(Replayed page) {
    return CopiedRows.decode(page.events().getFirst());
  }
}

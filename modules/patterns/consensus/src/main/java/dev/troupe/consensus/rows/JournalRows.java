package dev.troupe.consensus.rows;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.journal.rows.Rows;
import dev.troupe.journal.rows.WithRows;
import dev.troupe.pekko.PluginClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.jspecify.annotations.Nullable;

/** A group's persistence id in the cluster journal. Its events are empty. Thread-safe. */
final class JournalRows {

  private static final String PLUGIN = "troupe.cluster-journal";
  private static final int EVENTS_PER_DELETION = 100;

  private record Write(Object event, RowChanges changes) implements WithRows {}

  private final ActorSystem<?> system;
  private final String group;
  private volatile @Nullable Rows rows;

  JournalRows(ActorSystem<?> system, String group) {
    this.system = system;
    this.group = group;
  }

  String id(long identity) {
    return "troupe-group|%s/%x".formatted(group, identity);
  }

  /** Makes a request. It fails if this node lacks the cluster journal. */
  <R> CompletionStage<R> ask(Function<Rows, CompletionStage<R>> request) {
    return Callbacks.stage(
        () -> {
          Rows found = rows;
          if (found == null) {
            found =
                Rows.of(system, PLUGIN)
                    .orElseThrow(() -> new IllegalStateException("this node lacks " + PLUGIN));
            rows = found;
          }
          return request.apply(found);
        });
  }

  /** The right to write, until a later claim fences it. It makes one request at a time. */
  final class Claim {

    final long writer;
    private final String id;
    private final PluginClient client;
    private volatile long sequence;
    private volatile long version;

    Claim(long identity, long writer) {
      this.writer = writer;
      this.id = id(identity);
      this.client =
          new PluginClient(
              (ExtendedActorSystem) system.classicSystem(),
              "troupe-rows-" + Long.toHexString(writer));
    }

    /** Fences all earlier claims, and returns the version of the rows. */
    CompletionStage<Long> open() {
      return ask(
          source ->
              client
                  .replay(journal(), id, Long.MAX_VALUE, 1)
                  .thenAccept(events -> sequence = events.highest())
                  .thenCompose(any -> source.scan(Rows.Reader.linearizable(id), "~", "", 1))
                  .thenApply(page -> remember(page.version())));
    }

    /** Commits the changes for the next version, and returns that. */
    CompletionStage<Long> write(Function<Long, RowChanges> changes) {
      long number = sequence + 1;
      var write = new Write(new byte[0], changes.apply(version + 1));
      var event = PersistentRepr.apply(write, number, id, "", false, ActorRef.noSender(), group);
      sequence = number;
      return client
          .write(journal(), List.of(List.of(event)))
          .thenCompose(
              done ->
                  number % EVENTS_PER_DELETION == 0
                      ? client.deleteEvents(journal(), id, number - 1)
                      : CompletableFuture.completedStage(done))
          .thenApply(done -> remember(write.changes().version()));
    }

    private long remember(long current) {
      version = current;
      return current;
    }

    void close() {
      client.stopAfter(CompletableFuture.completedStage(writer));
    }

    private ActorRef journal() {
      return PluginClient.journal(Persistence.get(system.classicSystem()), PLUGIN);
    }
  }
}

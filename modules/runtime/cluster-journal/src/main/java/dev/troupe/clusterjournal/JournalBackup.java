package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.backup.BackupFile;
import dev.troupe.clusterjournal.backup.BackupSource;
import dev.troupe.clusterjournal.backup.ErasedEntities;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Gap;
import dev.troupe.clusterjournal.protocol.Admin.RestoreGaps;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.BackupBegun;
import dev.troupe.clusterjournal.protocol.Journal.BackupEnded;
import dev.troupe.clusterjournal.protocol.Journal.BeginRestore;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.protocol.Journal.EndRestore;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.ReadRestore;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.Restorable;
import dev.troupe.clusterjournal.protocol.Journal.Restore;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Slices;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Backs up the cluster journal to a file while actors keep writing, and restores it into a new
 * cluster, which may have other nodes and another number of groups.
 *
 * <p>A backup contains everything that was acknowledged when it started: the events, the newest
 * snapshot of each actor, the durable states, and the consumers with the deleted events that are
 * kept for them. It may contain later writes, but for each actor it has a state that the actor
 * really had. An entity that is erased meanwhile is restored as it was, or without events; do not
 * use its id again until the backup has completed. Backup and restore survive outages of a few
 * minutes. {@link JournalAdmin} also verifies backups.
 */
public final class JournalBackup {

  /**
   * How much has been written or restored so far.
   *
   * @param ids the number of persistence ids
   * @param events the number of events, not counting states and snapshots
   */
  public record Content(long ids, long events) {}

  /** A restore was rejected before it wrote anything. */
  static final class NotEmptyException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    NotEmptyException(String message) {
      super(message);
    }
  }

  private static final Duration PACE = Duration.ofSeconds(1);

  /** The number of records in flight during a restore. */
  private static final int MAX_IN_FLIGHT = 64;

  /** Retries of a request, a second apart: enough for a node to restart. */
  private static final int ATTEMPTS = 60;

  private final ActorSystem<?> system;
  private final JournalGroups groups;
  private final BackupFile file;
  private final Consumer<Content> listener;

  private JournalBackup(ActorSystem<?> system, Path file, Consumer<Content> listener) {
    this.system = system;
    this.groups = JournalGroups.in(system);
    this.file = new BackupFile(file, system);
    this.listener = listener;
  }

  /**
   * Writes a backup.
   *
   * @param system the actor system of any node of the cluster
   * @param file a path on this node that does not exist yet; it appears once it is complete
   * @param progress called about once a second
   */
  public static CompletionStage<Content> write(
      ActorSystem<?> system, Path file, Consumer<Content> progress) {
    return new JournalBackup(system, file, progress).write(0);
  }

  /** Writes a backup and reads it back. A file that does not pass is deleted. */
  static CompletionStage<Content> writeVerified(ActorSystem<?> system, Path file, long reserve) {
    var backup = new JournalBackup(system, file, progress -> {});
    return backup
        .write(reserve)
        .thenCompose(
            written ->
                verify(system, file).exceptionallyCompose(it -> backup.file.discard(file, it)));
  }

  /** Decodes a whole file, and fails with {@link IllegalArgumentException} if it is damaged. */
  static CompletionStage<Content> verify(ActorSystem<?> system, Path file) {
    var tally = new Tally();
    return new JournalBackup(system, file, progress -> {})
        .scan(tally::add)
        .thenApply(ends -> tally.all);
  }

  /**
   * Restores a backup into a cluster whose journal is empty. The whole file is verified before
   * anything is written. Until the restore completes, actors and queries fail. If it fails midway,
   * call it again with the same file.
   *
   * @param system the actor system of any node of the cluster
   * @param file a path on this node
   * @param progress called about once a second
   */
  public static CompletionStage<Content> restore(
      ActorSystem<?> system, Path file, Consumer<Content> progress) {
    return new JournalBackup(system, file, progress).restore();
  }

  private static final class Tally {
    private String lastId = "";
    private Content all = new Content(0, 0);

    Content add(Object record) {
      if (record instanceof Entity part) {
        boolean isNew = !part.id().equals(lastId);
        lastId = part.id();
        all = new Content(all.ids() + (isNew ? 1 : 0), all.events() + part.events().size());
      }
      return all;
    }
  }

  /** Reports progress to the listener, at a limited rate. */
  private Source<Object, NotUsed> withProgress(Source<Object, NotUsed> records, Tally tally) {
    var listening = Flow.of(Content.class).throttle(1, PACE).to(Sink.foreach(listener::accept));
    return records
        .map(record -> new Counted(record, tally.add(record)))
        .wireTap(Flow.of(Counted.class).map(Counted::all).to(listening))
        .map(Counted::record);
  }

  private record Counted(Object record, Content all) {}

  private CompletionStage<Content> write(long reserve) {
    var tally = new Tally();
    var source =
        new BackupSource(
            groups.uniqueNumber(),
            (slices, question) -> withRetries(() -> groups.read(slices, question)));
    return withRetries(groups::catalog)
        .thenCompose(catalog -> file.write(withProgress(source.records(catalog), tally), reserve))
        .thenApply(done -> tally.all);
  }

  /** The first record of the file, its catalog, and the last record. */
  private record Ends(Object first, Catalog catalog, Object last) {
    Ends with(Object next) {
      return new Ends(
          first == null ? next : first, next instanceof Catalog it ? it : catalog, next);
    }
  }

  /** Reads the whole file, and fails unless it is complete. */
  private CompletionStage<Ends> scan(Consumer<Object> visitor) {
    return file.read()
        .runFold(
            new Ends(null, Catalog.NONE, null),
            (ends, record) -> {
              visitor.accept(record);
              return ends.with(record);
            },
            system)
        .thenApply(
            ends -> {
              if (ends.first() instanceof BackupBegun && ends.last() instanceof BackupEnded) {
                return ends;
              }
              throw file.damaged("its first or last record is missing");
            });
  }

  private CompletionStage<Content> restore() {
    var erased = new ErasedEntities();
    return scan(erased::add)
        .thenCompose(
            ends ->
                restore(
                    ((BackupBegun) ends.first()).backup(),
                    ends.catalog(),
                    ((BackupEnded) ends.last()).position(),
                    erased.ids()));
  }

  private CompletionStage<Content> restore(
      long backup, Catalog catalog, long position, Set<String> erased) {
    if (!erased.isEmpty()) {
      system
          .log()
          .info(
              "{} entities are not restored, because they were erased during the backup",
              erased.size());
    }
    var records = file.read().filterNot(record -> id(record).filter(erased::contains).isPresent());
    var tally = new Tally();
    return checkEmpty(backup)
        .thenCompose(any -> each(group -> groups.change(group, new BeginRestore(backup))))
        .thenCompose(any -> restoreConsumers(catalog))
        .thenCompose(
            any ->
                withProgress(records, tally)
                    .mapConcat(this::splitIfTooLarge)
                    .mapAsync(MAX_IN_FLIGHT, record -> restore(backup, record))
                    .runWith(Sink.ignore(), system))
        .thenCompose(any -> restoreGaps(backup, catalog, position))
        .thenCompose(any -> each(group -> groups.change(group, new EndRestore(backup, position))))
        .thenApply(any -> tally.all);
  }

  private static Optional<String> id(Object record) {
    return switch (record) {
      case Entity entity -> Optional.of(entity.id());
      case Journal.OfId change -> Optional.of(change.id());
      default -> Optional.empty();
    };
  }

  /** Precedes the events, or a compaction could drop those that are kept only for consumers. */
  private CompletionStage<Object> restoreConsumers(Catalog catalog) {
    CompletionStage<Object> done = CompletableFuture.completedStage(null);
    for (ConsumerOffset it : catalog.consumers()) {
      Function<Slices, Change> set =
          slices -> new SetConsumer(it.name(), Optional.of(it.position()), slices);
      done = done.thenCompose(any -> groups.changeEach(Slices.ALL, set));
    }
    return done;
  }

  /**
   * The positions that the old journal issued after the backup become a gap. Its later fencing
   * tokens are skipped too.
   */
  private CompletionStage<Object> restoreGaps(long backup, Catalog catalog, long position) {
    var restored =
        groups
            .identity()
            .thenCompose(
                id -> {
                  var gaps = new ArrayList<>(catalog.gaps());
                  gaps.add(Gap.afterRestore(position, id));
                  var change = new RestoreGaps(backup, gaps, catalog.tokenAfterRestore());
                  return each(group -> groups.change(group, change));
                });
    return Failures.orIfOlder(restored, new Journal.Done());
  }

  /** Retries an idempotent request, so that an outage does not undo hours of work. */
  private <R> CompletionStage<R> withRetries(Callable<CompletionStage<R>> ask) {
    return Patterns.retry(
        ask,
        (answer, failure) ->
            failure != null && !(Failures.cause(failure) instanceof IllegalArgumentException),
        ATTEMPTS,
        PACE,
        system);
  }

  /** Splits an entity that is too large for one command into its state and its single events. */
  private List<Object> splitIfTooLarge(Object record) {
    if (!(record instanceof Entity it) || Journal.CODEC.bytes(it).length <= groups.maxBytes()) {
      return List.of(record);
    }
    var parts = new ArrayList<Object>();
    parts.add(
        new Entity(it.id(), it.highest(), it.deletedTo(), List.of(), it.state(), it.newest()));
    for (Placed event : it.events()) {
      parts.add(
          new Entity(
              it.id(),
              it.highest(),
              it.deletedTo(),
              List.of(event),
              Optional.empty(),
              it.newest()));
    }
    return parts;
  }

  private CompletionStage<Object> restore(long backup, Object record) {
    return switch (record) {
      case Entity entity -> write(entity.id(), new Restore(backup, entity));
      case SaveChunk chunk -> write(chunk.id(), chunk);
      case SavePart part -> write(part.id(), part);
      default -> CompletableFuture.completedStage(record);
    };
  }

  private CompletionStage<Object> write(String id, Change change) {
    return withRetries(() -> groups.changeEach(Slices.of(id), slices -> change));
  }

  /** Runs a request on each initial group in turn. Splits start only after the restore. */
  private CompletionStage<Object> each(IntFunction<CompletionStage<Object>> ask) {
    return groups.initialGroups().thenCompose(count -> JournalGroups.each(count, ask));
  }

  /** Checks that every group is empty, before anything is written to any of them. */
  private CompletionStage<Object> checkEmpty(long backup) {
    var open = new int[1];
    return each(group ->
            groups
                .read(group, new ReadRestore(backup))
                .thenApply(
                    answer -> {
                      if (answer instanceof Refused(String why)) {
                        throw new NotEmptyException(why);
                      }
                      open[0] += ((Restorable) answer).hasEnded() ? 0 : 1;
                      return answer;
                    }))
        .thenApply(
            all -> {
              if (open[0] == 0) {
                throw new NotEmptyException("this backup was already restored into this cluster");
              }
              return all;
            });
  }
}

package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.JournalBackup;
import dev.troupe.clusterjournal.JournalBackup.Content;
import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.backup.BackupSource;
import dev.troupe.clusterjournal.backup.BackupSource.Summary;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.backup.RestoredTokens;
import dev.troupe.clusterjournal.backup.Tally;
import dev.troupe.clusterjournal.protocol.Admin.Amend;
import dev.troupe.clusterjournal.protocol.Admin.Gap;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.RestoreGaps;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Concurrently;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.BeginRestore;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.EndRestore;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.OfId;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.ReadRestore;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.Restorable;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.replica.GroupFolders;
import dev.troupe.clusterjournal.state.ReplayedGroup;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/** Commits a backup to an empty journal. Every step is idempotent, so a restore can be repeated. */
@API(status = API.Status.INTERNAL)
public final class JournalRestore {

  /** A restore was rejected before it wrote anything. */
  public static final class NotEmptyException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    NotEmptyException(String message) {
      super(message);
    }
  }

  /** The number of records in flight. */
  private static final int MAX_IN_FLIGHT = 64;

  private static final String TEMPORARY = "restore-";

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final Path path;
  private final Chain chain;

  public JournalRestore(ActorSystem<?> system, Path path, Chain chain) {
    this.system = system;
    this.groups = JournalRuntime.in(system);
    this.path = path;
    this.chain = chain;
  }

  /**
   * Also gives the extensions a minute to load their states. The status reports one that has not.
   */
  public CompletionStage<Content> runAndAwaitExtensions(Consumer<Content> progress) {
    return run(progress)
        .thenCompose(
            content ->
                groups
                    .catalog()
                    .thenCompose(
                        it ->
                            it.layout().restored().isPresent()
                                ? awaitExtensions()
                                : completedStage(null))
                    .handle((loaded, late) -> content));
  }

  /** The first check spares a live journal the temporary copy of a mistaken restore. */
  CompletionStage<Content> run(Consumer<Content> progress) {
    return chain
        .target()
        .map(it -> checkEmpty(it.id()).thenCompose(any -> checkExtensions(it)))
        .orElse(completedStage(null))
        .thenCompose(any -> Blocking.call(system, () -> chain.open(this::temporaryFolder)))
        .thenCompose(
            source -> {
              var result =
                  Blocking.call(system, source::summary)
                      .thenCompose(summary -> restore(source, summary, progress));
              return result
                  .exceptionally(failure -> null)
                  .thenCompose(
                      ended ->
                          Blocking.call(
                              system,
                              () -> {
                                source.close();
                                return result;
                              }))
                  .thenCompose(it -> it);
            });
  }

  private Storage temporaryFolder(String group) throws IOException {
    return GroupFolders.open(
        system,
        BackupSettings.from(system.settings().config()).temporaryFolder(),
        TEMPORARY + group);
  }

  /** Deletes the copy of a restore that was interrupted here, and completed by another node. */
  static Done deleteTemporaryFiles(ActorSystem<?> system) throws IOException {
    Path parent = BackupSettings.from(system.settings().config()).temporaryFolder();
    for (int group = 0; ; group++) {
      String name = TEMPORARY + ClusterJournalSettings.group(group);
      if (!GroupFolders.exists(system, parent.resolve(name))
          || !ReplayedGroup.empty(GroupFolders.open(system, parent, name))) {
        return Done.getInstance();
      }
    }
  }

  private CompletionStage<Content> restore(
      BackupSource source, Summary summary, Consumer<Content> progress) {
    long backup = summary.backup();
    var tally = new Tally();
    return checkEmpty(backup)
        .thenCompose(any -> Blocking.call(system, () -> firstToken(summary)))
        .thenCompose(
            token ->
                each(new BeginRestore(backup))
                    .thenCompose(any -> announce(token))
                    .thenCompose(any -> restoreConsumers(summary))
                    .thenCompose(
                        any ->
                            source
                                .records()
                                .via(JournalBackup.counting(tally, progress))
                                .mapConcat(this::splitIfTooLarge)
                                .mapAsync(MAX_IN_FLIGHT, record -> write(backup, record))
                                .run(system))
                    .thenCompose(any -> restoreGaps(summary, token))
                    .thenCompose(any -> each(new EndRestore(backup, summary.position()))))
        .thenApply(any -> JournalBackup.content(tally));
  }

  private long firstToken(Summary summary) throws IOException {
    Instant now = groups.node().wall().now();
    return RestoredTokens.first(
        summary.lastToken(),
        chain.target().map(Point::time).orElse(now),
        now,
        BackupFolder.at(path).map(BackupFolder::path));
  }

  /** Makes the extensions' groups wait for their states. */
  private CompletionStage<Void> announce(long token) {
    return Failures.orIfOlder(
            each(new Amend(Layout.ofRestore(token))).thenApply(any -> true), false)
        .thenAccept(
            isRecorded -> {
              if (!isRecorded) {
                system
                    .log()
                    .warn(
                        "Only the journal is restored. Keys, jobs, state machines and the tokens of locks need feature level 3: to restore them, raise troupe.replicated-log.max-feature-level, and start again with empty folders");
              }
            });
  }

  /** Precedes the events, or a compaction could drop those that are kept only for consumers. */
  private CompletionStage<?> restoreConsumers(Summary summary) {
    return Source.from(summary.consumers())
        .mapAsync(
            1,
            it ->
                groups.changeEach(
                    it.slices(),
                    slices -> new SetConsumer(it.name(), it.position(), slices, it.only())))
        .run(system);
  }

  /** The positions that the old journal issued after the backup become a gap. */
  private CompletionStage<Object> restoreGaps(Summary summary, long token) {
    var restored =
        groups
            .identity()
            .thenCompose(
                id -> {
                  var gaps = new ArrayList<>(summary.gaps());
                  gaps.add(Gap.afterRestore(summary.position(), id));
                  return each(new RestoreGaps(summary.backup(), gaps, token));
                });
    return Failures.orIfOlder(restored, new Journal.Done());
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

  private CompletionStage<Object> write(long backup, Object record) {
    String id = record instanceof Entity entity ? entity.id() : ((OfId) record).id();
    Change change =
        record instanceof Entity entity ? new Journal.Restore(backup, entity) : (Change) record;
    return JournalBackup.withRetries(
        system, () -> groups.changeEach(Slices.of(id), slices -> change));
  }

  /** Commits a change in each initial group. Splits start only after the restore. */
  private CompletionStage<Object> each(Change change) {
    return groups
        .initialGroups()
        .thenCompose(count -> JournalRuntime.each(count, group -> groups.change(group, change)));
  }

  /** Checks that every group is empty, before anything is written to any of them. */
  private CompletionStage<Void> checkEmpty(long backup) {
    return groups
        .initialGroups()
        .thenCompose(
            count ->
                Concurrently.map(
                    IntStream.range(0, count).boxed().toList(),
                    group -> groups.read(group, new ReadRestore(backup))))
        .thenAccept(
            replies -> {
              for (Object reply : replies) {
                if (reply instanceof Refused(String reason, var code)) {
                  throw new NotEmptyException(reason);
                }
              }
              if (replies.stream().allMatch(new Restorable(true)::equals)) {
                throw new NotEmptyException("this backup was already restored into this cluster");
              }
            });
  }

  /** An application can have keys, jobs or state machines although its journal is empty. */
  private CompletionStage<Void> checkExtensions(Point target) {
    return groups
        .catalog()
        .thenCompose(
            catalog ->
                catalog.layout().restored().isPresent()
                    ? completedStage(List.<String>of())
                    : inExtensions(
                        it -> groups.exports().hasData(it).thenApply(has -> has ? it.name() : "")))
        .thenAccept(
            used ->
                used.stream()
                    .filter(target.groups()::containsKey)
                    .forEach(
                        name -> {
                          throw new NotEmptyException(
                              "the group %s of this cluster is not empty: restore the backup into a new cluster whose nodes have empty folders"
                                  .formatted(name));
                        }));
  }

  private CompletionStage<List<Void>> awaitExtensions() {
    return inExtensions(
        group ->
            groups
                .exports()
                .term(group)
                .thenAccept(
                    term -> {
                      if (term < Journal.FIRST_TOKEN) {
                        throw new UnavailableException(
                            group.name() + " has not loaded its restored state yet");
                      }
                    }));
  }

  private <R> CompletionStage<List<R>> inExtensions(
      Function<GroupSurvey, CompletionStage<R>> request) {
    return JournalBackup.withRetries(
        system,
        () ->
            groups
                .surveyor()
                .survey(List.of())
                .thenCompose(
                    survey ->
                        Concurrently.map(
                            survey.fullyDeployed().extensions().stream()
                                .filter(GroupSurvey::exists)
                                .toList(),
                            request)));
  }
}

package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.JournalBackup.Content;
import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Survey;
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
import dev.troupe.clusterjournal.protocol.Admin.LiftTokens;
import dev.troupe.clusterjournal.protocol.Admin.RestoreGaps;
import dev.troupe.clusterjournal.protocol.Admin.RestoredPoint;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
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
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.replica.GroupFolders;
import dev.troupe.consensus.replicatedlog.raft.TokenFloor;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/** Commits a backup to an empty journal. Every step is idempotent, so a restore can be repeated. */
@API(status = API.Status.INTERNAL)
public record JournalRestore(
    ActorSystem<?> system, JournalRuntime groups, Path path, Chain chain, Options options) {

  /**
   * @param pauses whether the copy waits to be promoted
   * @param fingerprint the one that the folder must still have after it was read
   * @param progress completes the words "the restore is" while the files are read
   */
  record Options(boolean pauses, Optional<Long> fingerprint, Consumer<String> progress) {}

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

  /** Of each request, a second apart: enough for a node to restart. */
  private static final int RETRIES = 60;

  /** Selects the files, as {@link Chain#select} does. */
  public static CompletionStage<JournalRestore> of(
      ActorSystem<?> system, Path path, Optional<Instant> until) {
    return Blocking.call(
        system,
        () -> {
          var options =
              new Options(
                  false, until.isPresent() ? Optional.empty() : fingerprint(path), step -> {});
          return new JournalRestore(
              system, JournalRuntime.in(system), path, Chain.select(path, until), options);
        });
  }

  private static Optional<Long> fingerprint(Path path) throws IOException {
    Optional<BackupFolder> folder = BackupFolder.at(path);
    return folder.isEmpty() ? Optional.empty() : Optional.of(folder.get().fingerprint());
  }

  /**
   * Also gives the extensions a minute to load their states. The status reports one that has not.
   */
  public CompletionStage<Content> runAndAwaitExtensions(Consumer<Content> progress) {
    return run(progress).thenCompose(it -> awaitExtensions().handle((loaded, late) -> it));
  }

  /** The first check spares a live journal the temporary copy of a mistaken restore. */
  CompletionStage<Content> run(Consumer<Content> progress) {
    return chain
        .target()
        .map(it -> checkEmpty(it.id()).thenCompose(any -> checkExtensions(it)))
        .orElse(completedStage(null))
        .thenCompose(any -> withRetries(this::featureLevel))
        .thenCompose(level -> Blocking.call(system, () -> open(level)))
        .thenCompose(
            source ->
                Stages.andFinally(
                    Blocking.call(system, source::summary)
                        .thenCompose(summary -> restore(source, summary, progress)),
                    () -> Blocking.run(system, source::close)));
  }

  private CompletionStage<Integer> featureLevel() {
    return groups
        .survey()
        .thenApply(
            it -> {
              if (it.groups().getFirst().leader().isEmpty()) {
                throw new UnavailableException("the journal's first group has no leader");
              }
              return it.featureLevel();
            });
  }

  private BackupSource open(int level) throws IOException {
    new RestoreLimits(system, groups.node(), level).check(chain, options.pauses());
    BackupSource source = chain.open(this::temporaryFolder, options.progress());
    if (options.fingerprint().isPresent() && !options.fingerprint().equals(fingerprint(path))) {
      source.close();
      throw new IllegalArgumentException(
          path
              + " is still being copied or written, so its newest point is not known: wait, or name a time");
    }
    return source;
  }

  private Storage temporaryFolder(String group) throws IOException {
    return GroupFolders.open(
        system,
        BackupSettings.from(system.settings().config()).temporaryFolder(),
        TEMPORARY + group);
  }

  /** Deletes the copy of a restore that was interrupted here, and completed by another node. */
  static void deleteTemporaryFiles(ActorSystem<?> system) throws IOException {
    Path parent = BackupSettings.from(system.settings().config()).temporaryFolder();
    for (int group = 0; ; group++) {
      String name = TEMPORARY + ClusterJournalSettings.group(group);
      if (!GroupFolders.exists(system, parent.resolve(name))
          || !StorageFiles.delete(GroupFolders.open(system, parent, name), any -> true)) {
        return;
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
                                .via(tally.counting(progress))
                                .mapConcat(this::splitIfTooLarge)
                                .mapAsync(MAX_IN_FLIGHT, record -> write(backup, record))
                                .run(system))
                    .thenCompose(any -> restoreGaps(summary, token))
                    .thenCompose(any -> liftTokens())
                    .thenCompose(any -> each(new EndRestore(backup, summary.position()))))
        .thenApply(any -> tally.content());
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
    Layout plain = Layout.ofRestore(token);
    Layout withPoint =
        chain
            .target()
            .map(
                it ->
                    new RestoredPoint(
                        it.time().toEpochMilli(),
                        options.pauses(),
                        it.groups().keySet().stream()
                            .filter(name -> ClusterJournalSettings.numberOf(name).isEmpty())
                            .toList()))
            .map(it -> plain.with(Layout.of(it)))
            .orElse(plain);
    return record(withPoint)
        .thenCompose(isRecorded -> isRecorded ? completedStage(true) : record(plain))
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

  /** Returns false if the feature level is too low. */
  private CompletionStage<Boolean> record(Layout layout) {
    return Failures.orIfOlder(each(new Amend(layout)).thenApply(any -> true), false);
  }

  /** Precedes the events, or a compaction could drop those that are kept only for consumers. */
  private CompletionStage<?> restoreConsumers(Summary summary) {
    return Source.from(summary.consumers())
        .mapAsync(
            1,
            it ->
                groups.changeEach(
                    it.slices(),
                    slices ->
                        new SetConsumer(
                            it.name(), it.position(), slices, it.only(), it.description())))
        .run(system);
  }

  /** The positions that the old journal issued after the backup become a gap. */
  private CompletionStage<Void> restoreGaps(Summary summary, long token) {
    var restored =
        groups
            .identity()
            .thenCompose(
                id -> {
                  var gaps = new ArrayList<>(summary.gaps());
                  gaps.add(Gap.afterRestore(summary.position(), id));
                  return each(new RestoreGaps(summary.backup(), gaps, token));
                });
    return Failures.orIfOlder(restored, null);
  }

  /** Tells the groups the time, because their first token may be ahead of the clock. */
  private CompletionStage<Void> liftTokens() {
    return system.settings().config().getBoolean(TokenFloor.SETTING)
        ? Failures.orIfOlder(each(new LiftTokens(TokenFloor.at(groups.node().wall().now()))), null)
        : completedStage(null);
  }

  /** Splits an entity that is too large for one command into its state and its single events. */
  private List<Object> splitIfTooLarge(Object record) {
    if (!(record instanceof Entity it) || Journal.CODEC.bytes(it).length <= groups.maxBytes()) {
      return List.of(record);
    }
    var parts = new ArrayList<Object>();
    parts.add(it.part(List.of(), it.state()));
    for (Placed event : it.events()) {
      parts.add(it.part(List.of(event), Optional.empty()));
    }
    return parts;
  }

  private CompletionStage<Object> write(long backup, Object record) {
    String id = record instanceof Entity entity ? entity.id() : ((OfId) record).id();
    Change change =
        switch (record) {
          case Entity entity -> new Journal.Restore(backup, entity);
          case RowRequests.Copy rows -> new RowRequests.Restore(backup, rows);
          default -> (Change) record;
        };
    return withRetries(() -> groups.changeEach(Slices.of(id), slices -> change));
  }

  /** Commits a change in each initial group. Splits start only after the restore. */
  private CompletionStage<Void> each(Change change) {
    return groups
        .initialGroups()
        .thenCompose(count -> Stages.inTurn(count, group -> groups.change(group, change)));
  }

  /** Checks that every group is empty, before anything is written to any of them. */
  private CompletionStage<Void> checkEmpty(long backup) {
    return groups
        .initialGroups()
        .thenApply(Stages::range)
        .thenCompose(all -> Stages.all(all, group -> groups.read(group, new ReadRestore(backup))))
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
  private CompletionStage<?> checkExtensions(Point target) {
    return hasRecordedRestore()
        .thenCompose(
            has -> has ? completedStage(List.<String>of()) : inExtensions(this::nameIfUsed))
        .thenAccept(
            used -> {
              for (String name : used) {
                if (target.groups().containsKey(name)) {
                  throw new NotEmptyException(
                      "the group %s of this cluster is not empty: start all nodes with empty folders, restore-from and restore-to"
                          .formatted(name));
                }
              }
            });
  }

  private CompletionStage<String> nameIfUsed(GroupSurvey group) {
    return groups.exports().position(group).thenApply(it -> it.hasData() ? group.name() : "");
  }

  private CompletionStage<Boolean> hasRecordedRestore() {
    return groups.catalog().thenApply(it -> it.layout().restored().isPresent());
  }

  private CompletionStage<?> awaitExtensions() {
    return hasRecordedRestore()
        .thenCompose(has -> has ? inExtensions(this::checkLoaded) : completedStage(null));
  }

  private CompletionStage<Void> checkLoaded(GroupSurvey group) {
    return groups
        .exports()
        .position(group)
        .thenAccept(
            it -> {
              if (it.term() < Journal.FIRST_TOKEN) {
                throw new UnavailableException(
                    group.name() + " has not loaded its restored state yet");
              }
            });
  }

  private <R> CompletionStage<List<R>> inExtensions(
      Function<GroupSurvey, CompletionStage<R>> request) {
    Function<Survey, List<GroupSurvey>> running =
        it -> it.fullyDeployed().extensions().stream().filter(GroupSurvey::exists).toList();
    return withRetries(
        () -> groups.survey().thenApply(running).thenCompose(all -> Stages.all(all, request)));
  }

  /** Retries an idempotent request, so that an outage does not undo hours of work. */
  private <R> CompletionStage<R> withRetries(Callable<CompletionStage<R>> request) {
    return Patterns.retry(
        request,
        (reply, failure) ->
            failure != null && !(Failures.cause(failure) instanceof IllegalArgumentException),
        RETRIES,
        Duration.ofSeconds(1),
        system);
  }
}

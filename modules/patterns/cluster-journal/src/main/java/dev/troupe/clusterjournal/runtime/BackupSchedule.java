package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.admin.SingleRunner;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.clusterjournal.backup.BackupReport;
import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.backup.ContinuousBackup;
import dev.troupe.clusterjournal.backup.Cut;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.clusterjournal.replica.NodeInfo.Backups;
import dev.troupe.clusterjournal.replica.NodeInfo.StoredBackup;
import dev.troupe.clusterjournal.replica.NodeInfo.Task;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.runner.Pause;
import dev.troupe.core.runner.ShutdownDrain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Runs the {@link ContinuousBackup} on one of the nodes whose folder is the repository, until it
 * fails there. Each of them writes a last increment when it shuts down.
 */
final class BackupSchedule {

  /**
   * A writer that is only slow keeps its turn, and one that only restarts continues its files,
   * whereas another folder needs a base.
   */
  private static final Duration TAKEOVER_DELAY = Duration.ofSeconds(20);

  /** Enough for an election, so that a deploy reports no failure. */
  private static final int RETRIES = 10;

  private static final int RETRIES_AT_SHUTDOWN = 5;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final BackupRepository repository;
  private final BackupSettings settings;
  private final Path folder;
  private final SingleRunner runner;

  // On the monotonic clock
  private volatile long coveredAt;
  private long takeoverAt;

  private Optional<String> lastWriter = Optional.empty();

  /** Why this node's folder must not be written to. */
  private volatile Optional<String> obstacle = Optional.empty();

  private volatile boolean isCheckedForRollback;
  private volatile boolean isStopping;
  private volatile Optional<ContinuousBackup> running = Optional.empty();

  /** Completes when this node writes no increment. */
  private volatile CompletionStage<?> stopped = completedStage(Done.done());

  BackupSchedule(
      ActorSystem<?> system, JournalRuntime groups, BackupSettings settings, Path folder) {
    this.system = system;
    this.groups = groups;
    this.repository = groups.repository();
    this.settings = settings;
    this.folder = folder;
    this.coveredAt = now();
    this.takeoverAt = now();
    this.runner =
        new SingleRunner(
            groups.node(),
            info -> info.backups().map(Backups::task),
            reason -> system.log().error("A scheduled backup has failed: {}", reason));
  }

  private long now() {
    return groups.node().monotonic().nanos();
  }

  void start() {
    var report =
        new BackupReport(
            system,
            groups.node().monotonic(),
            this::state,
            () -> Blocking.call(system, this::inspectFolder));
    groups.local().reportBackups(report::get);
    Duration pace = settings.incrementInterval().dividedBy(2);
    Runnable checking =
        () ->
            Source.tick(Duration.ZERO, pace, Done.getInstance())
                .mapAsync(
                    1,
                    tick ->
                        report
                            .refresh()
                            .thenCompose(listed -> groups.survey())
                            .thenCompose(this::check)
                            .exceptionally(failure -> tick))
                .run(system);
    Actors.schedule(system, PAUSE, checking);
    ShutdownDrain.afterWork(system, "troupe-last-increment", this::finish);
  }

  private Task state() {
    Task task = runner.state();
    if (isStopping || obstacle.isPresent()) {
      return Task.unable(obstacle);
    }
    Duration lag = Duration.ofNanos(now() - coveredAt);
    return task.failure().isPresent()
            || lag.compareTo(BackupSettings.MAX_LAG.plus(settings.incrementInterval())) < 0
        ? task
        : new Task(
            task.running(),
            task.failures(),
            Optional.of(
                "the writes of the last %d s are in no backup. Unless a first base is being written, check that every group has a leader, and the speed of %s"
                    .formatted(lag.toSeconds(), folder)));
  }

  private BackupFolder backups() {
    return new BackupFolder(folder, groups.placement().layout().journal());
  }

  /** Checks that it is the repository, and returns its newest base. */
  private Optional<StoredBackup> inspectFolder() {
    try {
      obstacle = backups().journal() == 0 ? Optional.empty() : repository.obstacle(backups());
      var all = backups().bases();
      if (all.isEmpty()) {
        return Optional.empty();
      }
      Path file = all.getLast().file();
      long startedAt = all.getLast().at().time().toEpochMilli();
      return Optional.of(new StoredBackup(file.toString(), startedAt, Files.size(file)));
    } catch (IOException e) {
      return Optional.empty(); // a backup is then due, and reports the failure
    }
  }

  /** Returns the first by name of the nodes that write a backup. */
  private static Optional<String> writer(Survey survey) {
    return survey.nodes().values().stream()
        .filter(it -> it.backups().filter(own -> own.task().running()).isPresent())
        .map(NodeInfo::node)
        .findFirst();
  }

  private boolean isHeldBack() {
    return groups.restore().obstacle().isPresent() || Pause.of(system).isOn();
  }

  private CompletionStage<Done> check(Survey survey) {
    if (writer(survey).isPresent()) {
      coveredAt = now();
      takeoverAt = now() + TAKEOVER_DELAY.toNanos();
      lastWriter = writer(survey);
      return Blocking.run(
              system,
              () -> {
                backups()
                    .requireSpace(
                        settings.reserve()); // a folder that is still unusable stays reported
                if (survey.featureLevel() > 0
                    && survey.featureLevel() < FeatureLevel.LEVEL_4
                    && backups().journal() != 0) {
                  backups().prepare(settings.reserve()); // so that it joins the first repository
                }
                runner.succeeded(Optional.empty());
              })
          .thenCompose(any -> checkForRollback());
    } else if (isHeldBack()) {
      coveredAt = now();
    } else if (!isStopping && obstacle.isEmpty() && !Cut.groupsOf(survey).isEmpty()) {
      return mayTakeOver(survey)
          .thenCompose(may -> may ? runner.run(survey, this::backUp) : completedStage(Done.done()));
    }
    return completedStage(Done.done());
  }

  /** A rollback restarts this node, so one check suffices. */
  private CompletionStage<Done> checkForRollback() {
    return isCheckedForRollback || repository.inUse().isEmpty()
        ? completedStage(Done.done())
        : repository
            .outrank(backups())
            .whenComplete((done, failure) -> isCheckedForRollback = failure == null);
  }

  /** Every second until then is a gap, so a node that shares the folder follows a stop at once. */
  private CompletionStage<Boolean> mayTakeOver(Survey survey) {
    boolean hasStopped =
        lastWriter
            .filter(
                it ->
                    survey.nodes().containsKey(it)
                        || !groups.placement().clusterMembers().contains(it))
            .isPresent();
    var newest = repository.inUse();
    if (now() >= takeoverAt || !hasStopped || newest.isEmpty()) {
      return completedStage(now() >= takeoverAt);
    }
    return Blocking.call(
        system,
        () ->
            backups().increments().stream()
                .anyMatch(it -> it.to().time().toEpochMilli() == newest.get().at()));
  }

  private CompletionStage<?> backUp() {
    return folderOfJournal()
        .thenCompose(
            files ->
                enter(files)
                    .thenCompose(survey -> repository.catchUp())
                    .thenCompose(any -> Blocking.call(system, () -> open(files).asWriter()))
                    .thenCompose(it -> Stages.andFinally(writeIncrements(files, it), it::idle)));
  }

  private CompletionStage<BackupFolder> folderOfJournal() {
    return Failures.orIfOlder(groups.identity(), 0L).thenApply(it -> new BackupFolder(folder, it));
  }

  private CompletionStage<Survey> enter(BackupFolder files) {
    return groups
        .surveyForBackup()
        .thenCompose(
            survey ->
                repository
                    .enter(files, survey, settings.incrementInterval())
                    .thenApply(entered -> survey));
  }

  private ContinuousBackup open(BackupFolder files) throws IOException {
    return new ContinuousBackup(groups.exports(), settings, files, repository::inUse);
  }

  private CompletionStage<Done> writeIncrements(BackupFolder files, ContinuousBackup backup) {
    var ended = new CompletableFuture<Done>();
    stopped = ended;
    running = Optional.of(backup);
    return Source.repeat(backup)
        .mapAsync(
            1,
            it ->
                isStopping
                    ? completedStage(false)
                    : writeIncrement(files, it, RETRIES).thenApply(done -> keepsTurn(it)))
        .takeWhile(it -> it)
        .run(system)
        .whenComplete(
            (done, failure) -> {
              running = Optional.empty();
              ended.complete(Done.done());
            });
  }

  private CompletionStage<?> writeIncrement(
      BackupFolder files, ContinuousBackup backup, int retries) {
    return Patterns.retry(
            () -> enter(files).thenCompose(backup::writeIncrement), retries, PAUSE, system)
        .<Done>thenCompose(
            done -> {
              var point = backup.restorable();
              if (point.isPresent()) {
                coveredAt = now();
                runner.succeeded(backup.baseFailure());
                return repository.reached(point.get(), settings.incrementInterval());
              } else if (backup.baseFailure().isPresent()) {
                throw new IllegalStateException(backup.baseFailure().get());
              }
              return completedStage(Done.done());
            });
  }

  /** After a partition, two nodes may have been writing. */
  private boolean keepsTurn(ContinuousBackup backup) {
    return writer(backup.survey())
        .filter(it -> it.compareTo(groups.node().id().name()) < 0)
        .isEmpty();
  }

  /**
   * Adds an increment with every write that this node has made. A node that is not the writer does
   * so too, because the writer may be stopping as well. If it is not, the increment is a branch
   * that nothing continues.
   */
  private CompletionStage<?> finish() {
    isStopping = true;
    running.ifPresent(ContinuousBackup::finish);
    if (isHeldBack() || obstacle.isPresent() || backups().journal() == 0) {
      return completedStage(Done.done());
    }
    groups.local().expectNoMoreGroups(); // a cut needs a member of each
    BackupFolder files = backups();
    return stopped
        .thenCompose(any -> repository.catchUp())
        .thenCompose(any -> Blocking.call(system, () -> openToFinish(files)))
        .thenCompose(
            last ->
                last.isEmpty()
                    ? completedStage(Done.done())
                    : writeIncrement(files, last.get(), RETRIES_AT_SHUTDOWN)
                        .thenApply(it -> Done.done()))
        .exceptionally(
            failure -> {
              system
                  .log()
                  .warn(
                      "The last writes before this shutdown may be in no backup: {}",
                      Failures.message(failure));
              return Done.done();
            });
  }

  private Optional<ContinuousBackup> openToFinish(BackupFolder files) throws IOException {
    if (!files.hasIncrementFolder()) {
      return Optional.empty();
    }
    ContinuousBackup backup = open(files);
    backup.finish();
    return backup.restorable().map(any -> backup);
  }
}

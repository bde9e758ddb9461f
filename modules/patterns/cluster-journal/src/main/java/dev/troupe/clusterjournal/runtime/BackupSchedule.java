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
import dev.troupe.core.actor.Actors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Runs the {@link ContinuousBackup} on one of the nodes that have a folder, until it fails there.
 */
final class BackupSchedule {

  /** A node that has only restarted continues its files, whereas another folder needs a base. */
  private static final Duration TAKEOVER_DELAY = Duration.ofSeconds(20);

  /** Enough for an election, so that a deploy reports no failure. */
  private static final int RETRIES = 10;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The delay beyond {@code increment-interval} that the status tolerates. */
  private static final Duration MAX_LAG = Duration.ofSeconds(50);

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final BackupSettings settings;
  private final Path folder;
  private final SingleRunner runner;

  // On the monotonic clock
  private volatile long coveredAt;
  private long takeoverAt;

  BackupSchedule(
      ActorSystem<?> system, JournalRuntime groups, BackupSettings settings, Path folder) {
    this.system = system;
    this.groups = groups;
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
            () -> Blocking.call(system, this::newest));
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
  }

  private Task state() {
    Task task = runner.state();
    Duration lag = Duration.ofNanos(now() - coveredAt);
    return task.failure().isPresent()
            || lag.compareTo(MAX_LAG.plus(settings.incrementInterval())) < 0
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

  private Optional<StoredBackup> newest() {
    try {
      var all = backups().list();
      if (all.isEmpty()) {
        return Optional.empty();
      }
      Path file = all.getLast().file();
      long startedAt = all.getLast().startedAt().toEpochMilli();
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

  private CompletionStage<Done> check(Survey survey) {
    if (writer(survey).isPresent()) {
      coveredAt = now();
      takeoverAt = now() + TAKEOVER_DELAY.toNanos();
      return Blocking.run(
          system,
          () -> {
            backups().check(settings.reserve()); // a folder that is still unusable stays reported
            runner.succeeded(Optional.empty());
          });
    } else if (groups.restore().obstacle().isPresent()) {
      coveredAt = now();
    } else if (now() >= takeoverAt && !Cut.groupsOf(survey).isEmpty()) {
      return runner.run(survey, this::backUp);
    }
    return completedStage(Done.getInstance());
  }

  private CompletionStage<?> backUp() {
    return Failures.orIfOlder(groups.identity(), 0L)
        .thenApply(journal -> new BackupFolder(folder, journal))
        .thenCompose(
            it -> Blocking.call(system, () -> new ContinuousBackup(groups.exports(), settings, it)))
        .thenCompose(backup -> Stages.andFinally(writeIncrements(backup), backup::idle));
  }

  private CompletionStage<Done> writeIncrements(ContinuousBackup backup) {
    return Source.repeat(backup).mapAsync(1, this::writeIncrement).takeWhile(it -> it).run(system);
  }

  /** Returns whether to continue. After a partition, two nodes may have been writing. */
  private CompletionStage<Boolean> writeIncrement(ContinuousBackup backup) {
    Callable<CompletionStage<Boolean>> attempt =
        () -> groups.surveyForBackup().thenCompose(backup::writeIncrement);
    return Patterns.retry(attempt, RETRIES, PAUSE, system)
        .thenApply(
            isRestorable -> {
              if (isRestorable) {
                coveredAt = now();
                runner.succeeded(backup.baseFailure());
              } else if (backup.baseFailure().isPresent()) {
                throw new IllegalStateException(backup.baseFailure().get());
              }
              return writer(backup.survey())
                  .filter(it -> it.compareTo(groups.node().id().name()) < 0)
                  .isEmpty();
            });
  }
}

package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.admin.Plans;
import dev.troupe.clusterjournal.admin.SingleRunner;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.clusterjournal.backup.BackupReport;
import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.replica.NodeInfo.Backups;
import dev.troupe.clusterjournal.replica.NodeInfo.StoredBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Takes a backup whenever no reachable node has a recent one. The files are the only state, so the
 * schedule survives restarts. Older backups are deleted only after a new one was verified.
 */
final class BackupSchedule {

  private static final Duration MAX_CHECK_INTERVAL = Duration.ofMinutes(1);

  private final ActorSystem<?> system;
  private final JournalGroups groups;
  private final BackupSettings settings;
  private final Path folder;
  private final SingleRunner runner;

  private BackupSchedule(
      ActorSystem<?> system, JournalGroups groups, BackupSettings settings, Path folder) {
    this.system = system;
    this.groups = groups;
    this.settings = settings;
    this.folder = folder;
    this.runner =
        new SingleRunner(
            groups.node(),
            info -> info.backups().map(Backups::task),
            reason -> system.log().error("A scheduled backup has failed: {}", reason));
  }

  /** Starts the schedule if this node has a folder for it. */
  static void start(ActorSystem<?> system, JournalGroups groups, BackupSettings settings) {
    settings.folder().ifPresent(it -> new BackupSchedule(system, groups, settings, it).start());
  }

  private void start() {
    var report =
        new BackupReport(
            system,
            groups.node().monotonic(),
            runner::state,
            () -> Blocking.call(system, this::newest));
    groups.local().reportBackups(report::get);
    Duration tenth = settings.interval().dividedBy(10);
    Duration pace = tenth.compareTo(MAX_CHECK_INTERVAL) < 0 ? tenth : MAX_CHECK_INTERVAL;
    Runnable checking =
        () ->
            Source.tick(Duration.ZERO, pace, Done.getInstance())
                .mapAsync(
                    1,
                    tick ->
                        report
                            .refresh()
                            .thenCompose(listed -> groups.surveyor().survey(List.of()))
                            .thenCompose(this::check))
                .run(system);
    system.scheduler().scheduleOnce(pace, checking, system.executionContext());
  }

  private Optional<StoredBackup> newest() {
    try {
      var all = new BackupFolder(folder, groups.placement().layout().journal()).list();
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

  private CompletionStage<Done> check(Survey survey) {
    long now = groups.now();
    // A backup from the far future means that a clock was wrong, so it does not count.
    boolean hasRecent =
        survey.nodes().values().stream()
            .flatMap(info -> info.newestBackup().stream())
            .anyMatch(it -> Math.abs(now - it.startedAt()) < settings.interval().toMillis());
    if (hasRecent) {
      runner.notNeeded();
    } else if (Plans.leaderless(survey).isEmpty() && groups.restore().obstacle().isEmpty()) {
      return runner.run(survey, this::backUp);
    }
    return CompletableFuture.completedStage(Done.getInstance());
  }

  private CompletionStage<Path> backUp() {
    return groups
        .catalog()
        .thenApply(catalog -> new BackupFolder(folder, catalog.layout().journal()))
        .thenCompose(
            backups ->
                Blocking.call(system, () -> backups.prepare(Instant.ofEpochMilli(groups.now())))
                    .thenCompose(file -> backUp(backups, file)));
  }

  private CompletionStage<Path> backUp(BackupFolder backups, Path file) {
    return JournalBackup.writeVerified(system, file, settings.reserve())
        .thenCompose(
            content ->
                Blocking.call(
                    system,
                    () -> {
                      system.log().info("Wrote and verified the backup {}: {}", file, content);
                      backups.retain(settings.keep(), file);
                      return file;
                    }));
  }
}

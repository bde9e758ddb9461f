package dev.troupe.clusterjournal;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.admin.Plans;
import dev.troupe.clusterjournal.backup.BackupFile;
import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.backup.Verification;
import dev.troupe.clusterjournal.operations.ForcedRecovery;
import dev.troupe.clusterjournal.operations.GroupDeletion;
import dev.troupe.clusterjournal.operations.StatusReport;
import dev.troupe.clusterjournal.operations.WriteProbe;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Plan;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.runtime.JournalRestore;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.Pause;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apiguardian.api.API;

/**
 * Operates the cluster journal from any node that uses it: status, health checks, resizing, backups
 * and disaster recovery. Thread-safe.
 *
 * <p>A stage fails with {@link RejectedException} if the request is invalid, with {@link
 * UnavailableException} if nothing was done but a retry may succeed, and with {@link
 * OutcomeUnknownException} if the operation has begun and not completed. Each message names the
 * remedy.
 */
@API(status = API.Status.STABLE)
public final class JournalAdmin implements Extension {

  /** The result of a health check. */
  public record Health(boolean healthy, String reason) {}

  /**
   * A complete backup file.
   *
   * @param file the path on this node
   * @param ids the number of persistence ids
   * @param events the number of events, not counting states and snapshots
   */
  public record Backup(String file, long bytes, long ids, long events) {
    private static Backup of(Path path, long bytes, JournalBackup.Content content) {
      return new Backup(path.toString(), bytes, content.ids(), content.events());
    }
  }

  /**
   * A verified backup, and the times that it can restore.
   *
   * @param backup for a folder, the size of all files, and the content of the newest base
   * @param periods oldest first, and the last one ends at the newest point; none for a file of
   *     version 0.3 or earlier
   */
  public record Coverage(Backup backup, List<Period> periods) {}

  /**
   * What the log records from feature level 4. The times are ISO 8601 instants.
   *
   * @param newestPoint that of the continuous backup
   * @param restoredTo the point of the backup that this journal comes from
   * @param paused whether this is a restored copy that waits for {@link #promote}
   */
  public record BackupStatus(
      Optional<String> newestPoint, Optional<String> restoredTo, boolean paused) {}

  /** A backup can be restored to any time between these two ISO 8601 instants, both included. */
  public record Period(String from, String until) {}

  /**
   * What forcing a new cluster does, or has done.
   *
   * @param applied false for a dry run
   * @param groups the groups that have lost their quorum; the others lose nothing
   */
  public record Recovery(boolean applied, List<RecoveredGroup> groups) {}

  /**
   * @param source the surviving node whose log the group continues from
   * @param lastIndex the last entry of that log
   * @param voters the group's voters afterwards
   * @param mayBeLost which acknowledged writes may be lost, as a sentence
   */
  public record RecoveredGroup(
      String name, String source, long lastIndex, List<String> voters, String mayBeLost) {}

  private static final PerSystem<JournalAdmin> ID = new PerSystem<>(JournalAdmin::new);

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final WriteProbe probe;

  private JournalAdmin(ActorSystem<?> system) {
    this.system = system;
    this.groups = JournalRuntime.in(system);
    this.probe = new WriteProbe(system, groups);
  }

  /**
   * Returns the extension.
   *
   * @throws IllegalArgumentException if {@code troupe.cluster-journal.nodes} is empty
   */
  public static JournalAdmin get(ActorSystem<?> system) {
    return ID.in(system);
  }

  /**
   * Returns the journal's status within about a second. It needs no quorum, and fails only if this
   * node has stopped.
   */
  public CompletionStage<JournalStatus> status() {
    return StoppedNode.guard(
        system, () -> groups.survey().thenApply(it -> StatusReport.of(it, groups).status()));
  }

  /** Returns what the log says about backups and restores, as far as this node has learned it. */
  public BackupStatus backupStatus() {
    Layout layout = groups.placement().layout();
    return new BackupStatus(
        groups.repository().inUse().filter(it -> it.index() > 0).map(it -> time(it.at())),
        layout.restoredPoint().map(it -> time(it.at())),
        layout.awaitsPromotion());
  }

  private static String time(long epochMillis) {
    return Instant.ofEpochMilli(epochMillis).toString();
  }

  /**
   * Describes each group of the extensions that only some voters run, or none. That is normal while
   * and after a release adds or removes one, so the {@link #status} counts it for neither {@code
   * problems} nor {@code toleratedFailures}. It also names the data that a node cannot read, while
   * a deploy may be about to replace that node, and what the backup or a restore omits, such as the
   * replicated store. It repeats each node's warnings about stored values, such as a number that
   * may have been renamed. It needs no quorum, and does not fail.
   */
  public CompletionStage<List<String>> notices() {
    return StoppedNode.guard(system, () -> groups.survey().thenApply(StatusReport::notices));
  }

  /**
   * Returns whether this node's actors can persist now. It commits a write without effect in every
   * group, completes within 800 ms, and does not fail. It is unhealthy until the cluster has
   * formed, so the discovery of nodes must not depend on it. Nearly full disks do not affect it, so
   * that reads and deletions still arrive.
   */
  public CompletionStage<Health> readiness() {
    Health live = liveness();
    if (!live.healthy()) {
      return completedStage(live);
    } else if (CoordinatedShutdown.get(system).getShutdownReason().isPresent()) {
      return completedStage(new Health(false, "this node is shutting down"));
    } else if (Pause.of(system).isOn(Pause.Reason.STARTUP)) {
      return completedStage(new Health(false, "the application is still starting"));
    } else if (Pause.of(system).isOn(Pause.Reason.STOPPED)) {
      return completedStage(new Health(false, "the application is stopped"));
    }
    return groups
        .restore()
        .obstacle()
        .map(reason -> completedStage(new Health(false, reason)))
        .orElseGet(probe::check);
  }

  /**
   * Returns unhealthy only if a replica on this node has stopped and needs a restart of the node,
   * for example after its disk failed. It does not depend on other nodes, and does not block.
   */
  public Health liveness() {
    return groups
        .local()
        .failure()
        .map(failure -> new Health(false, failure))
        .orElse(new Health(true, "no replica on this node has failed"));
  }

  /**
   * Moves the replicas so that each group has {@code replicationFactor} voters among these nodes,
   * while actors keep writing. The request is recorded in the journal and survives the crash of any
   * node. It supersedes one that is still in progress. If {@code troupe.voters} equals the
   * journal's {@code nodes}, the Raft groups of the extensions move too, to the voters of the first
   * group.
   *
   * @param nodes the names of running nodes, each of which lists itself in {@code
   *     troupe.cluster-journal.nodes}. Other nodes lose their replicas, and may be down
   * @param timeout how long to wait. The resizing continues afterwards
   * @return the status after the resizing
   */
  public CompletionStage<JournalStatus> resize(
      List<String> nodes, int replicationFactor, Duration timeout) {
    var names = List.copyOf(nodes);
    return move(names, plans -> plans.resizing(names, replicationFactor), timeout);
  }

  /**
   * Moves all replicas of one node to another, in the same way as {@link #resize}. A node that has
   * only lost its disk needs no replacement: start it with empty folders. The replicated store does
   * not move: if the old node is one of its replicas, the returned status has a problem that names
   * the remedy.
   *
   * @param oldNode a node that holds replicas, running or not
   * @param newNode a running node that lists itself in {@code troupe.cluster-journal.nodes}, and
   *     shares no group with the old one
   * @param timeout how long to wait. The replacement continues afterwards
   * @return the status after the replacement
   */
  public CompletionStage<JournalStatus> replace(String oldNode, String newNode, Duration timeout) {
    return move(
        List.of(oldNode, newNode), plans -> plans.replacing(oldNode, newNode, false), timeout);
  }

  private CompletionStage<JournalStatus> move(
      List<String> nodes, Function<Plans, Plan> request, Duration timeout) {
    return StoppedNode.guard(
        system, () -> groups.resizer().run(nodes, request, timeout).thenCompose(done -> status()));
  }

  /**
   * Makes the groups that have permanently lost their quorum continue on their surviving replicas.
   * <b>Acknowledged writes that no survivor has are lost.</b> Every actor of those groups has to
   * recover again before it can write, and the lost disks are rejected if they return. The lost
   * nodes get their replicas back once they all run with empty folders. If this is interrupted,
   * call it again.
   *
   * <p>It is rejected while the reachable nodes have a quorum. It cannot tell a lost node from one
   * behind a partition, so make sure that every unreachable node is stopped. It fails, and names
   * the need for a restore, if the survivors have only a part of a split's copy.
   *
   * @param lostNodes the nodes whose disks are lost: every voter of those groups that is
   *     unreachable, or runs with an empty disk
   * @param dryRun whether to report what would be done, and change nothing
   */
  public CompletionStage<Recovery> forceNewCluster(List<String> lostNodes, boolean dryRun) {
    return StoppedNode.guard(
        system, () -> new ForcedRecovery(system, groups).run(List.copyOf(lostNodes), dryRun));
  }

  /**
   * Deletes the Raft group of a leader's job or a state machine, <b>with its data</b>. A voter that
   * is down erases its replica when it returns. If the name is used again, its group starts empty,
   * with higher fencing tokens. Repeating the call has no effect.
   *
   * @return fails with {@link RejectedException} while any node runs the group, if only as a
   *     client, and with {@link UnavailableException} while a member of the cluster does not reply
   */
  public CompletionStage<Done> deleteGroup(String name) {
    return StoppedNode.guard(system, () -> new GroupDeletion(groups, name).run());
  }

  /**
   * Writes a backup while actors keep writing, and verifies it. {@link JournalBackup} describes its
   * content. A failure leaves no file.
   *
   * @param file a path on this node that does not exist yet, in a folder that does
   */
  public CompletionStage<Backup> backup(Path file) {
    return StoppedNode.guard(
        system,
        () -> {
          long reserve = BackupSettings.from(system.settings().config()).reserve();
          // Without a quorum this fails after one timeout, whereas a backup retries for minutes.
          var target = new BackupFile(file, system);
          var written =
              groups
                  .catalog()
                  .thenCompose(any -> JournalBackup.write(target, reserve, progress -> {}))
                  .thenCompose(content -> target.verifyOrDelete());
          return classified(
              written.thenApply(it -> described(file, it).backup()), UnavailableException::new);
        });
  }

  /** Verifies a backup as {@link #backupCoverage} does. */
  public CompletionStage<Backup> verifyBackup(Path file) {
    return backupCoverage(file).thenApply(Coverage::backup);
  }

  /**
   * Reads a whole backup on this node, and checks its checksums and that nothing is missing. It
   * needs no quorum.
   *
   * @param path a file, or the folder of a continuous backup. If that has the backups of several
   *     journals, append {@code journal-ID}
   * @return fails with {@link RejectedException} if a file is missing, damaged or incomplete
   */
  public CompletionStage<Coverage> backupCoverage(Path path) {
    return StoppedNode.guard(
        system,
        () ->
            classified(
                Blocking.call(
                    system, () -> described(path, Verification.of(path, step -> {}).intact())),
                UnavailableException::new));
  }

  /**
   * Restores the newest state of a backup on this node into an empty journal. If it is interrupted,
   * call it again. Prefer {@code troupe.cluster-journal.restore-to} with {@link #promote}, which
   * lets you inspect the copy, and also works if the application persists as soon as it starts.
   *
   * @param file as for {@link #backupCoverage}
   */
  public CompletionStage<Backup> restore(Path file) {
    return restore(file, Optional.empty());
  }

  /**
   * Restores the last state of a continuous backup that is not after this time, like {@link
   * #restore(Path)}. It is rejected unless the time is in a period of {@link #backupCoverage}.
   */
  public CompletionStage<Backup> restore(Path folder, Instant until) {
    return restore(folder, Optional.of(until));
  }

  private CompletionStage<Backup> restore(Path path, Optional<Instant> until) {
    return StoppedNode.guard(
        system,
        () -> {
          var restored = JournalRestore.of(system, path, until).thenCompose(this::run);
          return classified(
              restored,
              reason ->
                  new OutcomeUnknownException("the restore is incomplete: repeat it. " + reason));
        });
  }

  private CompletionStage<Backup> run(JournalRestore restore) {
    return restore
        .runAndAwaitExtensions(progress -> {})
        .thenCompose(
            it ->
                Blocking.call(
                    system, () -> Backup.of(restore.path(), restore.chain().bytes(), it)));
  }

  /**
   * Lets a copy that was restored with {@code restore-to} begin its work: sagas, jobs, schedules,
   * outboxes and backups. All nodes begin within seconds. Repeating the call has no effect.
   *
   * @return fails with {@link RejectedException} if the journal was not restored, or not completely
   */
  public CompletionStage<Done> promote() {
    return StoppedNode.guard(
        system, () -> classified(groups.promotion().promote(), OutcomeUnknownException::new));
  }

  /**
   * Makes the journal give up its backup repository, and deletes no file. The next node that writes
   * a backup makes its own folder the repository, and starts with a base even in the same folder.
   * If no node has a folder, the status no longer expects backups.
   */
  public CompletionStage<Done> resetBackups() {
    return StoppedNode.guard(
        system, () -> classified(groups.repository().reset(), OutcomeUnknownException::new));
  }

  /** Evicts a consumer that is gone, as {@link ClusterJournalMaintenance#evict} does. */
  public CompletionStage<Done> evictConsumer(String name) {
    return StoppedNode.guard(
        system, () -> classified(maintenance().evict(name), OutcomeUnknownException::new));
  }

  /** Returns the operations that erase entities and manage consumers. */
  public ClusterJournalMaintenance maintenance() {
    return new ClusterJournalMaintenance(system);
  }

  /** Rewrites the files of all replicas, as {@link ClusterJournalMaintenance#compact} does. */
  public CompletionStage<Done> compact() {
    return StoppedNode.guard(
        system, () -> classified(maintenance().compact(), UnavailableException::new));
  }

  private static Coverage described(Path path, Verification.Result it) {
    var periods =
        it.periods().stream()
            .map(period -> new Period(period.from().toString(), period.until().toString()));
    return new Coverage(Backup.of(path, it.bytes(), it.content()), periods.toList());
  }

  private static <T> CompletionStage<T> classified(
      CompletionStage<T> result, Function<String, TroupeException> otherwise) {
    return result.exceptionally(
        failure -> {
          Throwable cause = Failures.cause(failure);
          boolean isInvalid =
              cause instanceof IllegalArgumentException
                  || cause instanceof JournalRestore.NotEmptyException;
          String reason = Failures.message(cause);
          throw isInvalid ? new RejectedException(reason) : otherwise.apply(reason);
        });
  }
}

package dev.troupe.clusterjournal;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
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
@API(status = API.Status.EXPERIMENTAL)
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
  public record Backup(String file, long bytes, long ids, long events) {}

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

  private static final ExtensionId<JournalAdmin> ID =
      new ExtensionId<>() {
        @Override
        public JournalAdmin createExtension(ActorSystem<?> system) {
          return new JournalAdmin(system);
        }
      };

  private final ActorSystem<?> system;
  private final JournalGroups groups;
  private final WriteProbe probe;

  private JournalAdmin(ActorSystem<?> system) {
    this.system = system;
    this.groups = JournalGroups.in(system);
    this.probe = new WriteProbe(system, groups);
  }

  /**
   * Returns the extension.
   *
   * @throws IllegalArgumentException if {@code troupe.cluster-journal.nodes} is empty
   */
  public static JournalAdmin get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Returns the journal's status within about a second. It needs no quorum, and does not fail. */
  public CompletionStage<JournalStatus> status() {
    return groups.surveyor().survey().thenApply(it -> StatusReport.of(it, groups.placement()));
  }

  /**
   * Returns whether this node's actors can persist now. It commits a write without effect in every
   * group, completes within 800 ms, and does not fail. It is unhealthy until the cluster has
   * formed, so the discovery of nodes must not depend on it.
   */
  public CompletionStage<Health> readiness() {
    Health live = liveness();
    return live.healthy() ? probe.check() : CompletableFuture.completedStage(live);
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
   * while actors keep writing.
   *
   * @param timeout how long to wait. The resizing continues afterwards
   * @return the status after the resizing
   */
  public CompletionStage<JournalStatus> resize(
      List<String> nodes, int replicationFactor, Duration timeout) {
    return notImplemented();
  }

  /**
   * Moves all replicas of one node to another.
   *
   * @param timeout how long to wait. The replacement continues afterwards
   * @return the status after the replacement
   */
  public CompletionStage<JournalStatus> replace(String oldNode, String newNode, Duration timeout) {
    return notImplemented();
  }

  /**
   * Makes the groups that have permanently lost their quorum continue on their surviving replicas.
   *
   * @param lostNodes the nodes whose disks are lost
   * @param dryRun whether to report what would be done, and change nothing
   */
  public CompletionStage<Recovery> forceNewCluster(List<String> lostNodes, boolean dryRun) {
    return notImplemented();
  }

  /** Writes a backup to a new file on this node, and verifies it. */
  public CompletionStage<Backup> backup(Path file) {
    return notImplemented();
  }

  /** Reads a whole backup file on this node, and fails if it is damaged or incomplete. */
  public CompletionStage<Backup> verifyBackup(Path file) {
    return notImplemented();
  }

  /** Restores a backup file on this node into an empty journal. */
  public CompletionStage<Backup> restore(Path file) {
    return notImplemented();
  }

  /** Rewrites the files of all replicas, as {@link ClusterJournalMaintenance#compact} does. */
  public CompletionStage<Done> compact() {
    return ClusterJournalMaintenance.of(system).compact();
  }

  private static <T> CompletionStage<T> notImplemented() {
    return CompletableFuture.failedStage(new RejectedException("this is not implemented yet"));
  }
}

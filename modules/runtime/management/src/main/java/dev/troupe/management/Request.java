package dev.troupe.management;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.extension.RejectedException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The body of a request that starts an operation. All fields are required. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @Type(value = Request.Resize.class, name = "resize"),
  @Type(value = Request.Replace.class, name = "replace"),
  @Type(value = Request.Backup.class, name = "backup"),
  @Type(value = Request.Verify.class, name = "verify"),
  @Type(value = Request.Restore.class, name = "restore"),
  @Type(value = Request.RestoreUntil.class, name = "restore-until"),
  @Type(value = Request.Promote.class, name = "promote"),
  @Type(value = Request.ResetBackups.class, name = "reset-backups"),
  @Type(value = Request.EvictConsumer.class, name = "evict-consumer"),
  @Type(value = Request.Compact.class, name = "compact"),
  @Type(value = Request.DeleteGroup.class, name = "delete-group"),
  @Type(value = Request.ForceNewCluster.class, name = "force-new-cluster")
})
sealed interface Request {

  /** How long an operation follows a move of replicas, which continues afterwards. */
  Duration MOVE_TIMEOUT = Duration.ofDays(1);

  record Resize(List<String> nodes, int replicationFactor) implements Request {}

  record Replace(String oldNode, String newNode) implements Request {}

  record Backup(String file) implements Request {}

  record Verify(String file) implements Request {}

  record Restore(String file) implements Request {}

  record RestoreUntil(String file, String until) implements Request {}

  /** The result of a {@link Backup}. The notices name what it omits. */
  record Written(@JsonUnwrapped JournalAdmin.Backup backup, List<String> notices) {}

  /** The result of a {@link Verify}. */
  record Verified(@JsonUnwrapped JournalAdmin.Backup backup, List<JournalAdmin.Period> periods) {}

  record Promote() implements Request {}

  record ResetBackups() implements Request {}

  record EvictConsumer(String consumer) implements Request {}

  record Compact() implements Request {}

  record DeleteGroup(String group) implements Request {}

  record ForceNewCluster(List<String> lostNodes, boolean dryRun) implements Request {}

  /** Starts the operation. The stage's value is its result. */
  default CompletionStage<?> start(JournalAdmin admin) {
    return switch (this) {
      case Resize(var nodes, int factor) ->
          StatusBody.after(admin.resize(nodes, factor, MOVE_TIMEOUT), admin);
      case Replace(var oldNode, var newNode) ->
          StatusBody.after(admin.replace(oldNode, newNode, MOVE_TIMEOUT), admin);
      case Backup(var file) ->
          admin
              .backup(path(file))
              .thenCompose(backup -> admin.notices().thenApply(it -> new Written(backup, it)));
      case Verify(var file) ->
          admin.backupCoverage(path(file)).thenApply(it -> new Verified(it.backup(), it.periods()));
      case Restore(var file) -> admin.restore(path(file));
      case RestoreUntil(var file, var until) -> admin.restore(path(file), time(until));
      case Promote() -> admin.promote().thenApply(done -> null);
      case ResetBackups() -> admin.resetBackups().thenApply(done -> null);
      case EvictConsumer(var consumer) -> admin.evictConsumer(consumer).thenApply(done -> null);
      case Compact() -> admin.compact().thenApply(done -> null);
      case DeleteGroup(var group) -> admin.deleteGroup(group).thenApply(done -> null);
      case ForceNewCluster(var lost, boolean dryRun) -> admin.forceNewCluster(lost, dryRun);
    };
  }

  private static Instant time(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      throw new RejectedException(
          "'%s' is not a time with its offset: write it as 2027-01-31T14:05:00Z".formatted(text));
    }
  }

  /** A relative path suggests that the caller means a file on its own machine. */
  private static Path path(String file) {
    try {
      if (Path.of(file).isAbsolute()) {
        return Path.of(file);
      }
    } catch (InvalidPathException e) {
      // reported below
    }
    throw new RejectedException(
        "'%s' is not an absolute path: name a file on the node's own disk, such as /backups/journal.gz"
            .formatted(file));
  }
}

package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.admin.SingleRunner;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.protocol.Admin.ReadUse;
import dev.troupe.clusterjournal.protocol.Admin.Use;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.replica.NodeInfo.Restore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.JournalProtocol.ReplayMessages;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshot;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Implements {@code restore-from}. It holds this node's requests back until the logs say that the
 * journal has data, and restores the file if they say that it has none. Thread-safe.
 */
final class StartupRestore {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final Duration REPLICA_START_TIMEOUT = Duration.ofSeconds(30);

  private final ActorSystem<?> system;
  private final JournalGroups groups;
  private final Optional<Path> file;
  private final SingleRunner runner;
  private final List<Runnable> recoveries = new ArrayList<>();
  private volatile boolean defersRecoveries;
  private volatile boolean isOpen;
  private volatile boolean hasFile = true;

  /**
   * @param file empty if nothing is to be restored
   */
  StartupRestore(ActorSystem<?> system, JournalGroups groups, Optional<Path> file) {
    this.system = system;
    this.groups = groups;
    this.file = file;
    this.isOpen = file.isEmpty();
    this.defersRecoveries = file.isPresent();
    this.runner =
        new SingleRunner(
            groups.node(),
            info -> info.restore().flatMap(Restore::task),
            reason -> system.log().error("The backup could not be restored: {}", reason));
  }

  void start() {
    if (file.isPresent()) {
      groups
          .local()
          .reportRestore(
              () -> new Restore(obstacle(), Optional.of(runner.state()).filter(any -> hasFile)));
      Runnable checking =
          () ->
              Source.tick(Duration.ZERO, POLL_INTERVAL, Done.getInstance())
                  .mapAsync(1, tick -> check().exceptionally(unavailable -> false))
                  .takeWhile(isSettled -> !isSettled)
                  .run(system);
      system.scheduler().scheduleOnce(POLL_INTERVAL, checking, system.executionContext());
      system
          .scheduler()
          .scheduleOnce(REPLICA_START_TIMEOUT, this::avoidDeadlock, system.executionContext());
    }
  }

  /**
   * Keeps a recovery's request out of a plugin, and so out of its circuit breaker, until the
   * journal has data. Failing it would not do: Cluster Sharding's coordinator does not restart its
   * store of remembered entities.
   *
   * @return whether the request will be sent to the plugin again later
   */
  boolean defers(Object request, ActorRef plugin, ActorRef sender) {
    if (!defersRecoveries
        || !(request instanceof LoadSnapshot || request instanceof ReplayMessages)) {
      return false;
    }
    synchronized (this) {
      return defersRecoveries && recoveries.add(() -> plugin.tell(request, sender));
    }
  }

  /** Waiting actors may hold all of Pekko's recovery permits, which the Raft logs need too. */
  private void avoidDeadlock() {
    if (groups.placement().agent(groups.node().id().name()).isEmpty()) {
      releaseRecoveries();
    }
  }

  private synchronized void releaseRecoveries() {
    defersRecoveries = false;
    recoveries.forEach(Runnable::run);
    recoveries.clear();
  }

  /** Returns why requests are held back, if they are. */
  Optional<String> obstacle() {
    if (isOpen) {
      return Optional.empty();
    }
    String detail =
        hasFile
            ? runner.state().failure().map(it -> ". The last attempt failed: " + it).orElse("")
            : ". This node has no such file: put it on one node that has this setting, or remove the setting";
    return Optional.of(
        "requests are held back until the journal has data: troupe.cluster-journal.restore-from = %s%s"
            .formatted(file.orElseThrow(), detail));
  }

  /** Sends a request once the journal has data. Fails if that takes longer than its timeout. */
  <T> CompletionStage<T> whenRestored(Supplier<CompletionStage<T>> request) {
    return isOpen ? request.get() : await(request, groups.timeout());
  }

  private <T> CompletionStage<T> await(Supplier<CompletionStage<T>> request, Duration left) {
    Optional<String> obstacle = obstacle();
    if (obstacle.isEmpty()) {
      return request.get();
    }
    return left.isPositive()
        ? Patterns.after(POLL_INTERVAL, system, () -> await(request, left.minus(POLL_INTERVAL)))
        : CompletableFuture.failedStage(new IllegalStateException(obstacle.get()));
  }

  /** Returns whether nothing is left to do. */
  private CompletionStage<Boolean> check() {
    return groups
        .initialGroups()
        .thenCompose(
            count -> {
              var uses = IntStream.range(0, count).mapToObj(this::use).toList();
              return CompletableFuture.allOf(uses.toArray(CompletableFuture<?>[]::new))
                  .thenApply(all -> uses.stream().anyMatch(it -> it.join().restoring()));
            })
        .thenCompose(
            isRestoring ->
                isOpen && !isRestoring
                    ? CompletableFuture.completedStage(true)
                    : restore().thenApply(any -> false));
  }

  /**
   * One group with data suffices, so another group's outage holds nothing back. A restore ends in a
   * group only after all groups have their data, and the others reject requests until it ends
   * there.
   */
  private CompletableFuture<Use> use(int group) {
    return Failures.orIfOlder(groups.read(group, new ReadUse()), new Use(false, true))
        .thenApply(
            reply -> {
              Use use = (Use) reply;
              if (use.hasData() && !use.restoring()) {
                open();
              }
              return use;
            })
        .toCompletableFuture();
  }

  private synchronized void open() {
    if (!isOpen) {
      isOpen = true;
      releaseRecoveries();
      system
          .log()
          .info(
              "The journal has data, so restore-from = {} has no further effect",
              file.orElseThrow());
    }
  }

  private CompletionStage<Done> restore() {
    Path path = file.orElseThrow();
    return Blocking.call(system, () -> Files.isRegularFile(path))
        .thenCompose(
            exists -> {
              hasFile = exists;
              return exists
                  ? groups
                      .surveyor()
                      .survey(List.of())
                      .thenCompose(survey -> runner.run(survey, () -> restore(path)))
                  : CompletableFuture.completedStage(Done.getInstance());
            });
  }

  private CompletionStage<?> restore(Path path) {
    system.log().info("Restoring the backup {}", path);
    return JournalBackup.restore(system, path, progress -> {})
        .thenAccept(content -> system.log().info("Restored the backup {}: {}", path, content));
  }
}

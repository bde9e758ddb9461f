package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.BackupFolder;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.backup.Generation;
import dev.troupe.clusterjournal.backup.PointName;
import dev.troupe.clusterjournal.protocol.Admin.Amend;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Repository;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The log's record of the backup repository and its newest point. Below feature level 4 there is
 * none, and any folder is written to. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class BackupRepository {
  private final ActorSystem<?> system;
  private final JournalRuntime groups;

  private Optional<Repository> known = Optional.empty();

  /** When that last changed, on the monotonic clock. */
  private long changedAt;

  BackupRepository(ActorSystem<?> system, JournalRuntime groups) {
    this.system = system;
    this.groups = groups;
  }

  synchronized void learn(Layout layout) {
    var newest = Stream.concat(known.stream(), layout.repository().stream()).max(Repository.ORDER);
    if (!newest.equals(known)) {
      known = newest;
      changedAt = groups.node().monotonic().nanos();
    }
  }

  /** Returns the repository that is in use, as far as this node knows. */
  public synchronized Optional<Repository> inUse() {
    return known.filter(it -> it.id() != 0);
  }

  /**
   * Returns the age of its newest point, or its own if it has none. A clock that was ahead when
   * that was written cannot make it seem young.
   */
  public synchronized Optional<Duration> age() {
    long unchanged = (groups.node().monotonic().nanos() - changedAt) / 1_000_000;
    return inUse().map(it -> Duration.ofMillis(Math.max(unchanged, groups.now() - it.at())));
  }

  /** Returns why this folder must not be written to. Blocks. */
  Optional<String> obstacle(BackupFolder folder) throws IOException {
    Optional<Repository> repository = inUse();
    if (repository.isEmpty() || folder.isRepository(repository.get().id())) {
      return Optional.empty();
    }
    // Below feature level 4, each node may have a folder of its own, and creates this in it.
    if (repository.get().number() == 1 && folder.hasIncrementFolder()) {
      folder.becomeRepository(repository.get().id());
      return Optional.empty();
    }
    return Optional.of(
        "%s is not the repository in use, because it lacks the file %s. Mount the repository there, or copy its files. If it is lost, or this folder replaces it, run 'troupe journal reset-backups'"
            .formatted(folder.path(), folder.marker(repository.get().id()).getFileName()));
  }

  /** Fails unless the folder is the repository. If none is in use, the folder becomes one. */
  CompletionStage<?> enter(BackupFolder folder, Survey survey, Duration interval) {
    CompletionStage<?> created =
        inUse().isPresent() || survey.featureLevel() < FeatureLevel.LEVEL_4
            ? completedStage(Done.done())
            : refresh().thenCompose(any -> createUnlessInUse(folder, interval));
    return created.thenCompose(any -> Blocking.run(system, () -> require(folder)));
  }

  void require(BackupFolder folder) throws IOException {
    Optional<String> obstacle = obstacle(folder);
    if (obstacle.isPresent()) {
      throw new IllegalStateException(obstacle.get());
    }
  }

  /** Learns the newest record, if the log can be read. An older one costs at most a base. */
  CompletionStage<?> catchUp() {
    return inUse().isEmpty()
        ? completedStage(Done.done())
        : refresh().exceptionally(failure -> null);
  }

  private CompletionStage<Void> refresh() {
    return groups.catalog().thenAccept(it -> learn(it.layout()));
  }

  /** The folder comes first, so that the log never names a repository that does not exist. */
  private CompletionStage<Done> createUnlessInUse(BackupFolder folder, Duration interval) {
    if (inUse().isPresent()) {
      return completedStage(Done.done());
    }
    var next =
        new Repository(
            nextNumber(),
            groups.uniqueNumber(),
            generation(),
            0,
            groups.now(),
            interval.toMillis());
    return Blocking.run(system, () -> folder.becomeRepository(next.id()))
        .thenCompose(created -> record(next));
  }

  private synchronized long nextNumber() {
    return known.map(Repository::number).orElse(0L) + 1;
  }

  /** A new repository inherits it, because a copy may have the files of both. */
  private synchronized int generation() {
    return known.map(it -> Generation.of(it.history())).orElse(0);
  }

  /**
   * Makes the writer's points rank above those that a rollback has abandoned in this folder, which
   * the writer may not share.
   */
  CompletionStage<Done> outrank(BackupFolder folder) {
    return Generation.above(folder, groups.exports())
        .thenCompose(
            needed ->
                inUse()
                    .filter(it -> it.history() < needed)
                    .map(
                        it ->
                            new Repository(it.number(), it.id(), needed, 0, it.at(), it.interval()))
                    .map(this::record)
                    .orElse(completedStage(Done.done())));
  }

  /** Records a point that can be restored. A failure needs no handling: the next one follows. */
  CompletionStage<Done> reached(PointName point, Duration interval) {
    return inUse()
        .map(
            it ->
                new Repository(
                    it.number(),
                    it.id(),
                    point.history(),
                    point.index(),
                    point.time().toEpochMilli(),
                    interval.toMillis()))
        .map(it -> record(it).exceptionally(failure -> Done.done()))
        .orElse(completedStage(Done.done()));
  }

  /** Records that no repository is in use. The next node that writes makes its folder one. */
  public CompletionStage<Done> reset() {
    return refresh()
        .thenCompose(
            any ->
                inUse().isEmpty()
                    ? completedStage(Done.done())
                    : record(new Repository(nextNumber(), 0, generation(), 0, 0, 0)));
  }

  private CompletionStage<Done> record(Repository next) {
    boolean isRollback = Generation.of(next.history()) > generation();
    return groups
        .change(0, new Amend(Layout.of(next)))
        .thenApply(
            merged -> {
              if (isRollback) {
                groups.node().trace().emit("volumes-rolled-back");
              }
              learn((Layout) merged);
              return Done.done();
            });
  }
}

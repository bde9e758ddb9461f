package dev.troupe.clusterjournal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.JournalBackup.Content;
import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.protocol.Admin.Repository;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.consensus.replicatedlog.raft.LogAccess.EntriesGoneException;
import dev.troupe.core.actor.Actors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Writes increments to a folder, one after the other, and from time to time a base beside them. The
 * files and the log's record of them are its only state, so any node can continue them. If the
 * journal's logs no longer reach back to the last increment, there is a <em>break</em>: a new chain
 * of increments starts, with a base.
 */
@API(status = API.Status.INTERNAL)
public final class ContinuousBackup {
  static final int POINTS_PER_INCREMENT = 10;

  /** A week has 60,000 increments, so they are not listed each time. */
  private static final int INCREMENTS_PER_LISTING = 30;

  /** A base is large, so while the increments can do without it, it is not retried at once. */
  private static final int INCREMENTS_PER_BASE_RETRY = 30;

  /**
   * One point of an increment.
   *
   * @param continued the marks of the groups that are not written whole
   * @param isBase whether the cut has captured every group for a base
   */
  private record Step(Cut cut, Map<String, Mark> continued, Point point, boolean isBase) {}

  private final ActorSystem<?> system;
  private final Exports exports;
  private final BackupSettings settings;
  private final BackupFolder folder;
  private final Supplier<Optional<Repository>> repository;

  /** The groups whose logs do not reach back to the last increment. */
  private final Set<String> gone = new TreeSet<>();

  /** The end of the last increment; empty at a break. */
  private Optional<Point> last = Optional.empty();

  /** The last two increments of this chain. One was open if the folder was emptied. */
  private List<Path> lastFiles = List.of();

  /** The newest complete base of this chain. */
  private volatile Optional<PointName> newestBase = Optional.empty();

  /** The {@link Generation} of new points. It changes only between two increments. */
  private int generation;

  /**
   * The number of the repository that this chain belongs to. The first adopts an existing chain.
   */
  private long repositoryNumber;

  /** The sizes that this chain's files had when they were first seen. */
  private final Map<Path, Long> sizes = new TreeMap<>();

  private long increments;
  private long baseStartedAt;
  private Step step;
  private volatile Optional<String> baseFailure = Optional.empty();
  private CompletableFuture<?> base = CompletableFuture.completedFuture(null);
  private volatile boolean isFinishing;
  private volatile CompletableFuture<Boolean> pause = new CompletableFuture<>();

  /**
   * Finds the point to continue. Blocks.
   *
   * @param repository returns the log's record of the repository in use
   */
  public ContinuousBackup(
      Exports exports,
      BackupSettings settings,
      BackupFolder folder,
      Supplier<Optional<Repository>> repository)
      throws IOException {
    this.system = exports.system();
    this.exports = exports;
    this.settings = settings;
    this.folder = folder.prepare(settings.reserve());
    this.repository = repository;
    Optional<Repository> record = repository.get(); // before the listing, which must show its point
    repositoryNumber = record.map(Repository::number).orElse(1L);
    var history = History.ofNames(folder);
    Optional<PointName> newest =
        record.isPresent() ? recorded(record.get(), history) : history.newest();
    var earlier = new SerialFiles(folder).bases();
    if (newest.isPresent() && !earlier.isEmpty()) {
      // Retention keeps no chain across a base that an earlier release wrote during a rollback.
      newest = newest.filter(Predicate.not(earlier.getLast().place()::isAfter));
    }
    Optional<Long> end = newest.map(PointName::id).filter(history::isRestorable);
    if (end.isPresent()) {
      var increment = history.incrementTo(end.get());
      var first = history.baseOf(end.get());
      try {
        last =
            Optional.of(
                increment.isPresent()
                    ? Replay.points(increment.get()).getLast()
                    : Replay.point(first));
        lastFiles = increment.map(BackupFolder.Increment::file).stream().toList();
        newestBase = Optional.of(first.at());
      } catch (IllegalArgumentException damaged) {
        system.log().warn("The backup starts again with a base: {}", damaged.getMessage());
      }
    }
  }

  /**
   * Only the point that the log has recorded is known to be in the log. A later one may have been
   * abandoned by a rollback, after which other entries can have its index and its term. A later
   * base may be abandoned too, and retention would take it for a part of this chain.
   */
  private static Optional<PointName> recorded(Repository record, History history) {
    return history
        .find(record)
        .filter(point -> history.bases.stream().noneMatch(it -> it.at().isAfter(point)));
  }

  /** Makes this the folder's writer: it ends what earlier writers have left. Blocks. */
  public ContinuousBackup asWriter() throws IOException {
    folder.clean();
    new SerialFiles(folder).close();
    return this;
  }

  /** Returns the survey at the end of the last increment. */
  public Survey survey() {
    return step.cut().survey();
  }

  /** Returns the end of the last increment, if a complete base leads to it. */
  public Optional<PointName> restorable() {
    return newestBase.flatMap(any -> last).map(PointName::of);
  }

  /** Returns why the last base has failed, until one succeeds. */
  public Optional<String> baseFailure() {
    return baseFailure;
  }

  /** Completes when no base is being written. */
  public CompletionStage<?> idle() {
    return base;
  }

  /**
   * Ends the open increment now. Each later one has a single point, and no base begins. Any thread.
   */
  public void finish() {
    isFinishing = true;
    pause.complete(true);
  }

  /** Writes one increment. Calls must not overlap, and may follow a failure. */
  public CompletionStage<?> writeIncrement(Survey survey) {
    boolean isIdle = base.isDone(); // before the listing, which must show a base that is done
    return updateGeneration()
        .thenCompose(updated -> Blocking.run(system, () -> checkForBreak(survey, isIdle)))
        .thenCompose(
            checked -> {
              boolean waits =
                  baseFailure.isPresent() && increments - baseStartedAt < INCREMENTS_PER_BASE_RETRY;
              boolean wantsBase =
                  isIdle && !isFinishing && newestBase.map(it -> isDue(it) && !waits).orElse(true);
              return last.isPresent() || wantsBase ? write(survey, wantsBase) : afterBase();
            })
        .exceptionallyCompose(
            failure -> {
              if (Failures.cause(failure) instanceof EntriesGoneException it
                  && gone.add(it.group())) {
                system
                    .log()
                    .info("The backup copies a whole group again, because {}", it.getMessage());
                return writeIncrement(survey).thenRun(() -> {});
              }
              return failedStage(failure);
            });
  }

  /**
   * A rollback restarts the writer, or else makes it miss entries. Only then is the folder listed.
   */
  private CompletionStage<Void> updateGeneration() {
    int recorded = repository.get().map(it -> Generation.of(it.history())).orElse(0);
    CompletionStage<Integer> needed =
        increments == 0 || !gone.isEmpty() ? Generation.above(folder, exports) : completedStage(0);
    return needed.thenAccept(it -> generation = Math.max(generation, Math.max(recorded, it)));
  }

  /** A new chain waits for the base of the previous one, so that one base is written at a time. */
  private CompletionStage<Void> afterBase() {
    return isFinishing ? completedStage(null) : base.thenRun(() -> {});
  }

  /** If a file was deleted or damaged, later increments would be useless. */
  private void checkForBreak(Survey survey, boolean isIdle) throws IOException {
    folder.requireSpace(settings.reserve());
    long number = repository.get().map(Repository::number).orElse(repositoryNumber);
    last = last.filter(any -> number == repositoryNumber);
    repositoryNumber = number;
    // The files that were just written are measured now, because the listing may be minutes away.
    List<Path> recent =
        Stream.concat(lastFiles.stream(), newestBase.map(folder::base).stream()).toList();
    boolean isCheckDue = !areUnchanged(recent) || increments % INCREMENTS_PER_LISTING == 0;
    if (isCheckDue && restorable().isPresent() && !isIntact(last.orElseThrow())) {
      system
          .log()
          .warn(
              "The backup starts again with a base: files are missing or have changed in {}",
              folder.path());
      last = Optional.empty();
    }
    boolean hasJournalLog =
        gone.stream().allMatch(name -> ClusterJournalSettings.numberOf(name).isEmpty());
    last = last.filter(it -> it.lostDisks() == generation + Cut.lostDisks(survey) && hasJournalLog);
    // A chain whose first base has failed is useless too.
    last = last.filter(any -> !isIdle || newestBase.isPresent());
    if (last.isEmpty()) {
      newestBase = Optional.empty();
    }
  }

  private boolean isIntact(Point end) throws IOException {
    var history = History.ofNames(folder);
    if (!history.isRestorable(end.id())) {
      return false;
    }
    List<Path> files = history.filesTo(end.id());
    sizes.keySet().retainAll(new TreeSet<>(files));
    return areUnchanged(files);
  }

  /** Returns whether these files exist, and have the sizes with which they were first seen. */
  private boolean areUnchanged(List<Path> files) throws IOException {
    boolean areUnchanged = true;
    for (Path file : files) {
      try {
        long size = Files.size(file);
        areUnchanged &= sizes.computeIfAbsent(file, first -> size) == size;
      } catch (NoSuchFileException deleted) {
        areUnchanged = false;
      }
    }
    return areUnchanged;
  }

  /** A base from the far future means that a clock was wrong, so it does not count. */
  private boolean isDue(PointName newest) {
    return Duration.between(newest.time(), exports.now()).abs().compareTo(settings.interval()) >= 0;
  }

  private CompletionStage<Void> write(Survey survey, boolean wantsBase) {
    long deadline = exports.node().monotonic().nanos() + settings.incrementInterval().toNanos();
    return take(survey, last, wantsBase)
        .thenCompose(
            first -> {
              step = first;
              return last.isEmpty()
                  ? completedStage(Optional.<Path>empty())
                  : writeFrom(last.get(), deadline, wantsBase).thenApply(Optional::of);
            })
        .thenAccept(
            file -> {
              increments++;
              gone.clear();
              step.cut().keepLaterEntries();
              last = Optional.of(step.point());
              lastFiles =
                  file.map(
                          it ->
                              lastFiles.isEmpty() ? List.of(it) : List.of(lastFiles.getLast(), it))
                      .orElse(List.of());
              if (step.isBase()) {
                baseStartedAt = increments;
                base = writeBase(step).toCompletableFuture();
              }
            });
  }

  private CompletionStage<Path> writeFrom(Point start, long deadline, boolean wantsBase) {
    Source<Object, NotUsed> rest =
        Source.single(step)
            .concatLazy(Source.unfoldAsync(step, it -> next(it, deadline, wantsBase)))
            .flatMapConcat(it -> (step = it).cut().records(it.continued(), it.point()));
    return new BackupFile(folder.openIncrement(), system, exports.numbers().getAsLong())
        .writeAs(
            () -> folder.increment(start.id(), PointName.of(step.point())),
            Source.<Object>single(start).concatLazy(rest),
            settings.reserve());
  }

  /**
   * A cut that fails only ends the increment, so that an outage does not cost the points before it.
   */
  private CompletionStage<Optional<Pair<Step, Step>>> next(
      Step previous, long deadline, boolean wantsBase) {
    var elapsed = new CompletableFuture<Boolean>();
    pause = elapsed;
    if (isFinishing || previous.isBase() || exports.node().monotonic().nanos() >= deadline) {
      return completedStage(Optional.empty());
    }
    Actors.schedule(system, spacing(), () -> elapsed.complete(true));
    return elapsed
        .thenCompose(now -> take(previous.cut().survey(), Optional.of(previous.point()), wantsBase))
        .handle((it, failure) -> Optional.ofNullable(it).map(taken -> Pair.create(taken, taken)));
  }

  private Duration spacing() {
    return settings.incrementInterval().dividedBy(POINTS_PER_INCREMENT);
  }

  private CompletionStage<Step> take(Survey survey, Optional<Point> from, boolean wantsBase) {
    var continued = new TreeMap<String, Mark>();
    from.ifPresent(it -> continued.putAll(it.groups()));
    continued.keySet().removeIf(it -> from.equals(last) && gone.contains(it));
    // A restore replays these entries on live members, so it gets no more of them than a restart.
    for (GroupSurvey group : survey.extensions()) {
      long snapshot = group.leader().map(it -> it.snapshot()).orElse(0L);
      continued.computeIfPresent(group.name(), (name, it) -> snapshot > it.captured() ? null : it);
    }
    Predicate<GroupSurvey> isWhole = it -> from.isPresent() && !continued.containsKey(it.name());
    boolean isBase =
        wantsBase && Cut.groupsOf(survey).stream().noneMatch(isWhole); // a capture is read once
    return Cut.take(exports, survey, isWhole.or(any -> isBase))
        .thenApply(
            cut ->
                new Step(
                    cut,
                    continued,
                    cut.point(from, continued, spacing(), newestBase, generation),
                    isBase));
  }

  private CompletionStage<?> writeBase(Step at) {
    var name = PointName.of(at.point());
    var file = new BackupFile(folder.base(name), system, at.point().id());
    system.log().info("Writing the base backup {}", file.path());
    return file.write(at.cut().base(at.point()), settings.reserve())
        .thenCompose(done -> file.verifyOrDelete())
        .thenCompose(it -> Blocking.run(system, () -> completeBase(name, it.content())))
        .handle((done, it) -> baseFailure = Optional.ofNullable(it).map(Failures::message));
  }

  private void completeBase(PointName name, Content it) throws IOException {
    system
        .log()
        .info(
            "Wrote and verified the base backup {}: {} events of {} ids",
            folder.base(name),
            it.events(),
            it.ids());
    newestBase = Optional.of(name);
    new Retention(settings.keep(), settings.interval()).apply(folder, name);
  }
}

package dev.troupe.clusterjournal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.JournalBackup.Content;
import dev.troupe.clusterjournal.admin.GroupSurvey;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.consensus.replicatedlog.raft.LogAccess.EntriesGoneException;
import java.io.IOException;
import java.nio.file.Files;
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
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Writes increments to a folder, one after the other, and from time to time a base beside them. The
 * files are its only state, so any node can continue them. If the journal's logs no longer reach
 * back to the last increment, there is a <em>break</em>: the next one starts afresh, with a base.
 */
@API(status = API.Status.INTERNAL)
public final class ContinuousBackup {

  private static final int POINTS_PER_INCREMENT = 10;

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

  /** The groups whose logs do not reach back to the last increment. */
  private final Set<String> gone = new TreeSet<>();

  /** The end of the last increment; empty at a break. */
  private Optional<Point> last = Optional.empty();

  private long serial;
  private long baseStartedAt;
  private Step step;
  private volatile Optional<String> baseFailure = Optional.empty();
  private CompletableFuture<?> base = CompletableFuture.completedFuture(null);

  /** Finds where the folder's files end. Blocks. */
  public ContinuousBackup(Exports exports, BackupSettings settings, BackupFolder folder)
      throws IOException {
    this.system = exports.system();
    this.exports = exports;
    this.settings = settings;
    this.folder = folder;
    folder.clean();
    var increments = folder.check(settings.reserve()).increments();
    long newestBase = folder.list().stream().mapToLong(BackupFolder.Entry::serial).max().orElse(0);
    serial = Math.max(newestBase, increments.isEmpty() ? 0 : increments.lastKey());
    if (folder.reaches(serial)) {
      try {
        // After a rollback, the newest base can be of format version 4, which nothing continues.
        if (BackupReader.firstPoint(folder.list().getLast().file()).isPresent()) {
          last = Optional.of(new Replay().read(folder.increment(serial)).getLast());
        }
      } catch (IllegalArgumentException damaged) {
        system.log().warn("The backup starts again with a base: {}", damaged.getMessage());
      }
    }
  }

  /** Returns the survey at the end of the last increment. */
  public Survey survey() {
    return step.cut().survey();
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
   * Writes one increment. Calls must not overlap, and may follow a failure.
   *
   * @return whether it can be restored, which needs a complete base
   */
  public CompletionStage<Boolean> writeIncrement(Survey survey) {
    last =
        last.filter(
            it ->
                it.lostDisks() == Cut.lostDisks(survey)
                    && gone.stream()
                        .allMatch(name -> ClusterJournalSettings.numberOf(name).isEmpty()));
    boolean isIdle = base.isDone(); // before the listing, which must show a base that is done
    return Blocking.call(system, this::checkFolder)
        .thenCompose(
            bases -> {
              var newest = newestOf(bases);
              boolean waits =
                  baseFailure.isPresent() && serial - baseStartedAt < INCREMENTS_PER_BASE_RETRY;
              boolean wantsBase = isIdle && (newest.isEmpty() || isDue(newest.get()) && !waits);
              return write(survey, wantsBase).thenApply(done -> newest.isPresent());
            })
        .exceptionallyCompose(
            failure -> {
              if (Failures.cause(failure) instanceof EntriesGoneException it
                  && gone.add(it.group())) {
                system
                    .log()
                    .info("The backup copies a whole group again, because {}", it.getMessage());
                return writeIncrement(survey);
              }
              return failedStage(failure);
            });
  }

  /**
   * Returns the bases. If an increment was deleted, later ones would be useless without a break.
   */
  private List<BackupFolder.Entry> checkFolder() throws IOException {
    var bases = folder.check(settings.reserve()).list();
    boolean isCheckDue =
        serial % INCREMENTS_PER_LISTING == 0 || Files.notExists(folder.increment(serial - 1));
    if (isCheckDue && newestOf(bases).isPresent() && !folder.reaches(serial)) {
      system
          .log()
          .warn("The backup starts again with a base: increments are missing in {}", folder.path());
      last = Optional.empty();
    }
    return bases;
  }

  /** Returns the newest base, unless it precedes a break. */
  private Optional<BackupFolder.Entry> newestOf(List<BackupFolder.Entry> bases) {
    return bases.reversed().stream()
        .findFirst()
        .filter(it -> last.isPresent() && it.serial() >= last.get().origin());
  }

  /** A base from the far future means that a clock was wrong, so it does not count. */
  private boolean isDue(BackupFolder.Entry newest) {
    return Duration.between(newest.startedAt(), exports.node().wall().now())
            .abs()
            .compareTo(settings.interval())
        >= 0;
  }

  private CompletionStage<?> write(Survey survey, boolean wantsBase) {
    long deadline = exports.node().monotonic().nanos() + settings.incrementInterval().toNanos();
    var file = new BackupFile(folder.increment(serial + 1), system, exports.numbers().getAsLong());
    return take(survey, last, wantsBase)
        .thenCompose(
            first -> {
              step = first;
              Source<Object, NotUsed> rest =
                  last.isEmpty()
                      ? Source.single(first.point())
                      : Source.single(first)
                          .concatLazy(
                              Source.unfoldAsync(first, it -> next(it, deadline, wantsBase)))
                          .flatMapConcat(
                              it -> (step = it).cut().records(it.continued(), it.point()));
              return file.write(
                  Source.<Object>single(last.orElse(first.point())).concatLazy(rest),
                  settings.reserve());
            })
        .thenRun(
            () -> {
              serial++;
              gone.clear();
              step.cut().keepLaterEntries();
              last = Optional.of(step.point());
              if (step.isBase()) {
                baseStartedAt = serial;
                base = writeBase(step).toCompletableFuture();
              }
            });
  }

  /**
   * A cut that fails only ends the increment, so that an outage does not cost the points before it.
   */
  private CompletionStage<Optional<Pair<Step, Step>>> next(
      Step previous, long deadline, boolean wantsBase) {
    if (previous.isBase() || exports.node().monotonic().nanos() >= deadline) {
      return completedStage(Optional.empty());
    }
    return Patterns.after(
            settings.incrementInterval().dividedBy(POINTS_PER_INCREMENT),
            system,
            () -> take(previous.cut().survey(), Optional.of(previous.point()), wantsBase))
        .handle((it, failure) -> Optional.ofNullable(it).map(taken -> Pair.create(taken, taken)));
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
    long origin = from.map(Point::origin).orElse(serial + 1);
    return Cut.take(exports, survey, isWhole.or(any -> isBase))
        .thenApply(cut -> new Step(cut, continued, cut.point(origin, continued), isBase));
  }

  private CompletionStage<?> writeBase(Step at) {
    Path path = folder.base(serial, at.point().time());
    var file = new BackupFile(path, system, at.point().id());
    system.log().info("Writing the base backup {}", path);
    return file.write(at.cut().base(at.point()), settings.reserve())
        .thenCompose(done -> file.verifyOrDelete())
        .thenCompose(it -> Blocking.run(system, () -> completeBase(path, it.content())))
        .handle((done, it) -> baseFailure = Optional.ofNullable(it).map(Failures::message));
  }

  private void completeBase(Path path, Content it) throws IOException {
    system
        .log()
        .info(
            "Wrote and verified the base backup {}: {} events of {} ids",
            path,
            it.events(),
            it.ids());
    folder.retain(settings.keep(), path);
  }
}

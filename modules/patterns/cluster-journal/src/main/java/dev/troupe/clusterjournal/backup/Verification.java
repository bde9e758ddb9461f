package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.JournalBackup.Content;
import dev.troupe.clusterjournal.backup.BackupFolder.Base;
import dev.troupe.clusterjournal.backup.BackupFolder.Increment;
import dev.troupe.clusterjournal.protocol.Archive.Details;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Reads every file of a backup, and finds the times that it can restore. It needs no actor system.
 * Blocks on file I/O.
 */
@API(status = API.Status.INTERNAL)
public final class Verification {

  /** Each time from the first to the second can be restored. */
  public record Period(Instant from, Instant until) {}

  /**
   * What a backup can restore, and what is wrong with it.
   *
   * @param content that of the newest base
   * @param periods in the order of the log. The last one ends at the newest point
   * @param faults a sentence for each file that is damaged, or that other files prove missing
   * @param omittedGroups those that exist, and that the newest point lacks
   */
  public record Result(
      long bytes,
      Content content,
      List<Period> periods,
      List<String> faults,
      List<String> omittedGroups) {

    /** Throws {@link IllegalArgumentException} if there is a fault. */
    public Result intact() {
      if (faults.isEmpty()) {
        return this;
      }
      throw new IllegalArgumentException(
          "%s%s. Copy the backup again%s"
              .formatted(
                  faults.getFirst(),
                  faults.size() > 1 ? " (and %d more faults)".formatted(faults.size() - 1) : "",
                  periods.isEmpty()
                      ? ""
                      : ". The last period that can be restored is %s to %s"
                          .formatted(periods.getLast().from(), periods.getLast().until())));
    }
  }

  /** What is kept of an intact file, since a week has 600,000 points. */
  private record Checked(
      long bytes,
      PointName first,
      boolean beginsChain,
      List<Period> periods,
      Optional<Details> last) {}

  private final BackupFolder folder;
  private final Map<Path, Checked> intact = new TreeMap<>();
  private final Map<Path, String> damaged = new TreeMap<>();
  private final Set<String> faults = new LinkedHashSet<>();
  private Content content = new Content(0, 0);

  private Verification(BackupFolder folder) {
    this.folder = folder;
  }

  /**
   * Verifies a backup.
   *
   * @param path a file, or what {@link BackupFolder#at} accepts
   * @param progress is called before each file
   * @throws IllegalArgumentException if the path has no backup, or is a single file with damage
   */
  public static Result of(Path path, Consumer<String> progress) throws IOException {
    Optional<BackupFolder> folder = BackupFolder.at(path);
    return folder.isPresent() ? new Verification(folder.get()).run(progress) : ofFile(path);
  }

  static Result ofFile(Path file) throws IOException {
    Chain chain = Chain.ofFile(file);
    if (chain.target().isEmpty()) {
      Content content = new Version4Backup(file).tally.content();
      return new Result(chain.bytes(), content, List.of(), List.of(), List.of());
    }
    var replay = new Replay();
    Instant time = replay.read(file).getLast().time();
    return new Result(
        chain.bytes(),
        replay.tally.content(),
        List.of(new Period(time, time)),
        List.of(),
        List.copyOf(chain.omittedGroups()));
  }

  private Result run(Consumer<String> progress) throws IOException {
    History listed = History.read(folder);
    listed.unreadable.forEach(it -> faults.add(it.damage()));
    if (listed.lacksNewerFiles) {
      faults.add(new Selection(folder, listed).newerFilesMissing());
    }
    int files = listed.withoutPoints.size() + listed.bases.size() + listed.increments.size();
    var count = new int[1];
    Runnable next = () -> progress.accept("verifying file %d of %d".formatted(++count[0], files));
    long bytes = 0;
    for (SerialFiles.Base base : listed.withoutPoints) {
      next.run();
      try {
        Result one = ofFile(base.file());
        content = one.content();
        bytes += one.bytes();
      } catch (IllegalArgumentException e) {
        damaged.put(base.file(), e.getMessage());
      }
    }
    for (Base base : listed.bases) {
      next.run();
      check(base.file(), () -> List.of(readBase(base)));
    }
    for (Increment increment : listed.increments) {
      next.run();
      check(increment.file(), () -> Replay.points(increment));
    }
    // Retention may have deleted the oldest files meanwhile, the bases first.
    var increments = listed.increments.stream().filter(it -> Files.exists(it.file())).toList();
    var bases = listed.bases.stream().filter(it -> Files.exists(it.file())).toList();
    damaged.keySet().stream().filter(Files::exists).forEach(it -> faults.add(damaged.get(it)));
    findMissingFiles(new History(bases, increments));
    var usable =
        new History(
            bases.stream().filter(it -> intact.containsKey(it.file())).toList(),
            increments.stream().filter(it -> intact.containsKey(it.file())).toList());
    return new Result(
        bytes + intact.values().stream().mapToLong(Checked::bytes).sum(),
        content,
        periods(usable),
        List.copyOf(faults),
        omittedGroups(usable));
  }

  private Point readBase(Base base) throws IOException {
    var replay = new Replay();
    replay.read(base.file());
    content = replay.tally.content();
    return Replay.point(base);
  }

  private interface Points {
    List<Point> read() throws IOException;
  }

  private void check(Path file, Points reader) {
    try {
      List<Point> points = reader.read();
      var periods = new ArrayList<Period>();
      for (int i = 0; i < points.size(); i++) {
        Instant time = points.get(i).time();
        boolean continues = i > 0 && !Selection.isGap(points, i - 1);
        periods.add(new Period(continues ? periods.removeLast().from() : time, time));
      }
      Point first = points.getFirst();
      intact.put(
          file,
          new Checked(
              Files.size(file),
              PointName.of(first),
              first.origin() == first.id(),
              periods,
              points.getLast().details()));
    } catch (IllegalArgumentException e) {
      damaged.put(file, e.getMessage());
    } catch (IOException e) {
      damaged.put(file, "%s cannot be read: %s".formatted(file, e));
    }
  }

  /** Files from before the oldest base may have expired, so they prove nothing. */
  private void findMissingFiles(History all) throws IOException {
    var selection = new Selection(folder, all);
    Optional<PointName> newest = all.newest();
    if (newest.isPresent() && !all.isRestorable(newest.get().id())) {
      faults.add(selection.missingBefore(all.incrementsTo(newest.get().id()).getFirst()));
    }
    if (all.bases.isEmpty()) {
      return;
    }
    PointName oldest = all.bases.getFirst().at();
    var claimedBases = new TreeSet<PointName>();
    for (Increment it : all.increments) {
      Checked file = intact.get(it.file());
      if (file == null || !file.first().isAfter(oldest)) {
        continue;
      }
      // A base that failed is no fault. Later points name each base that was completed.
      boolean isEarlierBreak = it.from() == it.to().id() && !all.isRestorable(it.from());
      if (isEarlierBreak || (all.find(it.from()).isEmpty() && !file.beginsChain())) {
        faults.add(selection.missingBefore(it));
      }
      file.last().map(Details::base).flatMap(PointName::parse).ifPresent(claimedBases::add);
    }
    for (PointName base : claimedBases.tailSet(oldest, false)) {
      if (Files.notExists(folder.base(base))) {
        faults.add(folder.base(base) + " is missing");
      }
    }
    for (Base it : all.bases) {
      Checked file = intact.get(it.file());
      boolean isNeeded = it.at().isAfter(oldest) || newest.equals(Optional.of(it.at()));
      if (file != null
          && isNeeded
          && !file.beginsChain()
          && all.incrementTo(it.at().id()).isEmpty()) {
        faults.add(
            "%s lacks the increment that ends at %s".formatted(folder.path(), it.at().time()));
      }
    }
  }

  private List<Period> periods(History usable) {
    var files = new ArrayList<Checked>();
    usable.bases.forEach(it -> files.add(intact.get(it.file())));
    usable.increments.stream()
        .filter(it -> usable.isRestorable(it.from()))
        .forEach(it -> files.add(intact.get(it.file())));
    files.sort(Comparator.comparing(Checked::first));
    var all = new ArrayList<Period>();
    files.forEach(file -> file.periods().forEach(it -> add(it, all)));
    // A period may since have grown past the end of a short branch.
    var merged = new ArrayList<Period>();
    all.forEach(it -> add(it, merged));
    if (usable.laterBranch().isPresent()) {
      merged.sort(Comparator.comparing(Period::until));
      return merged;
    }
    // After a wrong clock, the latest time is not that of the newest point.
    usable
        .newestRestorable()
        .map(PointName::time)
        .filter(it -> !it.equals(merged.getLast().until()))
        .ifPresent(it -> merged.add(new Period(it, it)));
    return merged;
  }

  /** A short branch can end in a gap of the longer one, so it need not extend the last period. */
  private static void add(Period next, List<Period> to) {
    for (int i = to.size() - 1; i >= Math.max(0, to.size() - 3); i--) {
      Period known = to.get(i);
      if (!next.from().isBefore(known.from()) && !next.from().isAfter(known.until())) {
        to.set(i, new Period(known.from(), Collections.max(List.of(known.until(), next.until()))));
        return;
      }
    }
    to.add(next);
  }

  private List<String> omittedGroups(History usable) throws IOException {
    Optional<PointName> newest = usable.newestRestorable();
    if (newest.isEmpty()) {
      return List.of();
    }
    List<Path> files = usable.filesTo(newest.get().id());
    Optional<Point> point =
        files.size() == 1
            ? BackupReader.firstPoint(files.getFirst())
            : Optional.of(Replay.points(files.getLast()).getLast());
    return List.copyOf(new Chain(files, point).omittedGroups());
  }
}

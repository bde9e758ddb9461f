package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.JournalBackup.Content;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A base, and the increments that lead from it to a point. Blocks on file I/O.
 *
 * @param files the base first
 * @param target empty for a base in the format of version 4, which has no time
 */
@API(status = API.Status.INTERNAL)
public record Chain(List<Path> files, Optional<Point> target) {

  /** An increment that seems longer may end at the time of a wrong clock. */
  private static final long PLAUSIBLE_MILLIS = 600_000;

  /**
   * The result of a verification.
   *
   * @param content that of the newest base
   * @param periods the first and the last point of each period that can be restored, oldest first
   */
  public record Verified(long bytes, Content content, List<List<Point>> periods) {}

  /** A file that is needed is missing or damaged. */
  public static final class DamagedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;
    private final long reaches;

    private DamagedException(String message, Instant reaches) {
      super(message);
      this.reaches = reaches.toEpochMilli();
    }

    static DamagedException ofIncrement(Exception damage, Instant intactUntil) {
      return new DamagedException(
          "%s. Copy that file again, or restore to a time until %s"
              .formatted(damage.getMessage(), intactUntil),
          intactUntil);
    }

    static DamagedException ofBase(Exception damage, Instant time) {
      return new DamagedException(
          damage.getMessage()
              + ". Copy that file again, or move it out of the folder: a restore of the folder then starts from the previous base",
          time);
    }

    /** Returns the end of the intact files, in epoch milliseconds. */
    public long reaches() {
      return reaches;
    }
  }

  /**
   * Selects what to restore. It reads only the beginnings of most files.
   *
   * @param path a file, or what {@link BackupFolder#at} accepts
   * @param until empty for the newest point
   */
  public static Chain select(Path path, Optional<Instant> until) throws IOException {
    Optional<BackupFolder> folder = BackupFolder.at(path);
    if (folder.isEmpty() && until.isPresent()) {
      throw new IllegalArgumentException(
          path + " is a single file: to restore to a time, name the folder of the backups");
    } else if (folder.isEmpty()) {
      return ofFile(path);
    }
    var bases = folder.get().list();
    if (until.isEmpty()) {
      return from(folder.get(), bases.getLast(), Long.MAX_VALUE, Instant.MAX);
    }
    BackupFolder.Entry chosen = null;
    for (var base : bases) {
      Instant time = base.startedAt();
      if (time.getEpochSecond() == until.get().getEpochSecond()) { // a name has no milliseconds
        time = BackupReader.firstPoint(base.file()).map(Point::time).orElse(time);
      }
      if (!time.isAfter(until.get())) {
        chosen = chosen == null || !time.isBefore(chosen.startedAt()) ? base : chosen;
      } else if (chosen != null && !base.startedAt().isAfter(bases.getLast().startedAt())) {
        break; // a later base can only seem older, by a clock that was set back
      }
    }
    Chain chain = chosen == null ? null : from(folder.get(), chosen, Long.MAX_VALUE, until.get());
    if (chain == null || chain.target.isEmpty()) {
      throw notCovered(path, until.get(), "no base is that old");
    }
    return chain;
  }

  private static Chain ofFile(Path file) throws IOException {
    if (BackupFolder.isIncrement(file)) {
      throw new IllegalArgumentException(
          file + " is only an increment: name the folder that has the bases");
    }
    return new Chain(List.of(file), BackupReader.firstPoint(file));
  }

  /** Follows the increments of a base up to a serial number or a time, and at most to a break. */
  private static Chain from(
      BackupFolder folder, BackupFolder.Entry base, long lastSerial, Instant until)
      throws IOException {
    Chain alone;
    try {
      alone = ofFile(base.file());
    } catch (IllegalArgumentException e) {
      throw DamagedException.ofBase(e, base.startedAt());
    }
    if (alone.target.isEmpty()) {
      return alone;
    }
    var files = new ArrayList<>(alone.files);
    var increments = folder.increments();
    long newest = increments.isEmpty() ? 0 : increments.lastKey();
    Point start = alone.target.get();
    int count = 1;
    Optional<Exception> damage = Optional.empty();
    try {
      if (newest < base.serial()) { // it was written before the base, so the copy is partial
        throw BackupReader.damaged(
            folder.increment(base.serial()), "it and all later increments are missing");
      }
      for (long serial = base.serial() + 1; serial <= Math.min(newest, lastSerial); serial++) {
        Point first = BackupReader.firstPoint(folder.increment(serial)).orElse(null);
        if (first == null || first.origin() != start.origin()) {
          // Only its checksum distinguishes a break from damage.
          new Replay().read(folder.increment(serial));
          break;
        } else if (count == files.size()
            && !first.time().isBefore(until)
            && first.at() - start.at() < PLAUSIBLE_MILLIS) {
          break; // a clock that is set back passes this time again
        }
        files.add(folder.increment(serial));
        if (until == Instant.MAX || first.at() >= start.at() && first.time().isBefore(until)) {
          start = first;
          count = files.size();
        }
      }
    } catch (IllegalArgumentException e) {
      damage = Optional.of(e);
    }
    List<Point> points = List.of(start);
    try {
      points = count == 1 ? points : new Replay().read(files.get(count - 1));
    } catch (IllegalArgumentException e) {
      damage = Optional.of(e);
    }
    Instant end = points.getLast().time();
    if (end.isBefore(until) && damage.isPresent()) {
      throw DamagedException.ofIncrement(damage.get(), end);
    } else if (end.isBefore(until) && until != Instant.MAX) {
      throw notCovered(folder.path(), until, "the last point before it is " + end);
    }
    Point target =
        points.stream()
            .takeWhile(it -> !it.time().isAfter(until))
            .reduce(
                start,
                (earlier, it) -> until != Instant.MAX && it.at() < earlier.at() ? earlier : it);
    return new Chain(
        files.subList(0, target == start ? Math.max(1, count - 1) : count), Optional.of(target));
  }

  private static IllegalArgumentException notCovered(Path path, Instant until, String reason) {
    return new IllegalArgumentException(
        "the backups in %s do not cover %s: %s. 'troupe journal verify' prints the times that they cover"
            .formatted(path, until, reason));
  }

  /** Reads a file, or all bases of a folder with their increments. */
  public static Verified verify(Path path) throws IOException {
    Optional<BackupFolder> folder = BackupFolder.at(path);
    if (folder.isEmpty()) {
      return ofFile(path).verify();
    }
    var bases = folder.get().list();
    var all = new Verified(0, new Content(0, 0), new ArrayList<>());
    // The newest first: it matters most, and retention may delete the oldest meanwhile.
    long next = Long.MAX_VALUE;
    for (var base : bases.reversed()) {
      Verified one;
      try {
        one = from(folder.get(), base, next, Instant.MAX).verify();
      } catch (IllegalArgumentException | NoSuchFileException e) {
        if (all.periods.isEmpty()) {
          throw e;
        } else if (Files.notExists(base.file())) {
          break;
        }
        throw new IllegalArgumentException(
            "%s. The backups from %s on are intact"
                .formatted(e.getMessage(), all.periods.getFirst().getFirst().time()),
            e);
      }
      for (List<Point> period : one.periods) {
        boolean continues =
            !all.periods.isEmpty() && all.periods.getFirst().getFirst().equals(period.getLast());
        all.periods.addFirst(
            List.of(period.getFirst(), (continues ? all.periods.removeFirst() : period).getLast()));
      }
      Verified newest = next == Long.MAX_VALUE ? one : all;
      all = new Verified(all.bytes + one.bytes, newest.content, all.periods);
      next = base.serial();
    }
    return all;
  }

  Verified verify() throws IOException {
    if (target.isEmpty()) {
      return new Verified(bytes(), new Version4Backup(files.getFirst()).tally.content(), List.of());
    }
    var replay = new Replay();
    Point intact = null;
    try {
      intact = replay.read(files.getFirst()).getFirst();
      var result =
          new Verified(bytes(), replay.tally.content(), List.of(List.of(intact, target.get())));
      for (Path increment : files.subList(1, files.size())) {
        intact = replay.read(increment).getLast();
      }
      return result;
    } catch (IllegalArgumentException e) {
      if (intact != null) {
        throw DamagedException.ofIncrement(e, intact.time());
      }
      throw files.size() == 1 ? e : DamagedException.ofBase(e, target.get().time());
    }
  }

  public long bytes() throws IOException {
    long bytes = 0;
    for (Path file : files) {
      bytes += Files.size(file);
    }
    return bytes;
  }

  /** Verifies the files, and prepares their content for a restore. */
  public BackupSource open(ReplayedBackup.Folders temporary) throws IOException {
    if (target.isEmpty()) {
      return new Version4Backup(files.getFirst());
    }
    verify();
    return new ReplayedBackup(files, target.get(), temporary);
  }
}

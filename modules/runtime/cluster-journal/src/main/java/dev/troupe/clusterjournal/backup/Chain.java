package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Archive.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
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

  /**
   * The result of a verification.
   *
   * @param ids as {@code events}, the number in the newest base
   * @param periods the first and the last point of each period that can be restored, oldest first
   */
  public record Verified(long bytes, long ids, long events, List<List<Point>> periods) {}

  /** An increment that is needed is missing or damaged. */
  public static final class DamagedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;
    private final long reaches;

    DamagedException(String damage, Instant intactUntil) {
      super(
          "%s. Copy that file again, or restore to a time until %s".formatted(damage, intactUntil));
      this.reaches = intactUntil.toEpochMilli();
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
    // By time and not by order, so that a base with a wrong time misleads no other request.
    for (var base :
        bases.stream()
            .sorted(Comparator.comparing(BackupFolder.Entry::startedAt).reversed())
            .toList()) {
      if (!base.startedAt().isAfter(until.get())
          && BackupReader.firstPoint(base.file())
              .filter(it -> !it.time().isAfter(until.get()))
              .isPresent()) {
        return from(folder.get(), base, Long.MAX_VALUE, until.get());
      }
    }
    throw notCovered(path, until.get(), "no base is that old");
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
    Chain alone = ofFile(base.file());
    if (alone.target.isEmpty()) {
      return alone;
    }
    var files = new ArrayList<>(alone.files);
    var later = folder.increments().subMap(base.serial(), false, lastSerial, true);
    Point start = alone.target.get();
    int count = 1;
    Optional<String> damage = Optional.empty();
    try {
      for (long serial = base.serial() + 1; later.ceilingKey(serial) != null; serial++) {
        Point first = BackupReader.firstPoint(folder.increment(serial)).orElseThrow();
        if (first.origin() != start.origin()) {
          break;
        }
        files.add(folder.increment(serial));
        if (until == Instant.MAX || first.at() >= start.at() && first.time().isBefore(until)) {
          start = first;
          count = files.size();
        }
      }
    } catch (IllegalArgumentException e) {
      damage = Optional.of(e.getMessage());
    }
    List<Point> points = List.of(start);
    try {
      points = count == 1 ? points : new Replay().read(files.get(count - 1));
    } catch (IllegalArgumentException e) {
      damage = Optional.of(e.getMessage());
    }
    Instant end = points.getLast().time();
    if (end.isBefore(until) && damage.isPresent()) {
      throw new DamagedException(damage.get(), end);
    } else if (end.isBefore(until) && until != Instant.MAX) {
      throw notCovered(folder.path(), until, "the last point before it is " + end);
    }
    Point target =
        points.stream()
            .takeWhile(it -> !it.time().isAfter(until))
            .reduce(start, (earlier, it) -> it);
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
    var all = new Verified(0, 0, 0, new ArrayList<>());
    for (int i = 0; i < bases.size(); i++) {
      long next = i + 1 < bases.size() ? bases.get(i + 1).serial() : Long.MAX_VALUE;
      Verified one = from(folder.get(), bases.get(i), next, Instant.MAX).verify();
      for (List<Point> period : one.periods) {
        boolean continues =
            !all.periods.isEmpty() && all.periods.getLast().getLast().equals(period.getFirst());
        all.periods.add(
            List.of((continues ? all.periods.removeLast() : period).getFirst(), period.getLast()));
      }
      all = new Verified(all.bytes + one.bytes, one.ids, one.events, all.periods);
    }
    return all;
  }

  Verified verify() throws IOException {
    if (target.isEmpty()) {
      Tally tally = new Version4Backup(files.getFirst()).tally;
      return new Verified(bytes(), tally.ids(), tally.events(), List.of());
    }
    var replay = new Replay();
    Point first = replay.read(files.getFirst()).getFirst();
    var result =
        new Verified(bytes(), replay.ids, replay.events, List.of(List.of(first, target.get())));
    for (Path increment : files.subList(1, files.size())) {
      replay.read(increment);
    }
    return result;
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

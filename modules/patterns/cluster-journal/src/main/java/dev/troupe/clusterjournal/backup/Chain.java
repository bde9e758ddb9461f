package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Archive.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * A base, and the increments that lead from it to a point. Blocks on file I/O.
 *
 * @param files the base first
 * @param target empty for a base in the format of version 4, which has no time
 */
@API(status = API.Status.INTERNAL)
public record Chain(List<Path> files, Optional<Point> target) {

  /** The files prove that one which is needed is missing or damaged. */
  public static final class DamagedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    DamagedException(String damage, String remedy) {
      super(damage + ". " + remedy);
    }
  }

  /** The files are not known to be damaged, but do not have what was asked for. */
  public static final class AbsentException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    AbsentException(String message) {
      super(message);
    }
  }

  /**
   * Selects what to restore. It reads only the files around the target, unless they have the format
   * of an earlier release.
   *
   * @param path a file, or what {@link BackupFolder#at} accepts
   * @param time empty for the newest point
   * @throws IllegalArgumentException if no point is the one asked for
   */
  public static Chain select(Path path, Optional<Instant> time) throws IOException {
    Optional<BackupFolder> folder = BackupFolder.at(path);
    if (folder.isPresent()) {
      var selection = new Selection(folder.get(), History.read(folder.get()));
      return time.isPresent() ? selection.at(time.get()) : selection.newest();
    }
    Chain chain = ofFile(path);
    if (time.isPresent() && !time.equals(chain.target.map(Point::time))) {
      throw new AbsentException(
          "%s is a single file%s: to restore to another time, name the folder of the backups"
              .formatted(path, chain.target.map(it -> " of " + it.time()).orElse("")));
    }
    return chain;
  }

  /**
   * Returns whether a restore to this time selects the point with that time. If the files no longer
   * tell, it returns whether a backup with this {@code increment-interval} could have done so.
   */
  public static boolean selects(
      Path path, Instant time, Instant point, Duration incrementInterval) {
    if (!time.isAfter(point)) {
      return time.equals(point);
    }
    try {
      return select(path, Optional.of(time)).target().map(Point::time).equals(Optional.of(point));
    } catch (IOException | RuntimeException unreadable) {
      long spacing = incrementInterval.toMillis() / ContinuousBackup.POINTS_PER_INCREMENT;
      return !time.isAfter(point.plusMillis(Selection.maxDistance(spacing)));
    }
  }

  static Chain ofFile(Path file) throws IOException {
    if (BackupFolder.isIncrement(file)) {
      throw new IllegalArgumentException(
          file + " is only an increment: name the folder that has the bases");
    }
    return new Chain(List.of(file), BackupReader.firstPoint(file));
  }

  /**
   * Returns the groups that existed at the target, and that it lacks. Earlier releases recorded
   * none, so there a group counts if the base has it, although it may have been deleted since.
   */
  public SortedSet<String> omittedGroups() throws IOException {
    var omitted = new TreeSet<String>();
    if (target.isPresent() && target.get().details().isPresent()) {
      omitted.addAll(target.get().details().get().omitted());
    } else if (target.isPresent()) {
      BackupReader.firstPoint(files.getFirst())
          .ifPresent(base -> omitted.addAll(base.groups().keySet()));
      omitted.removeAll(target.get().groups().keySet());
    }
    return omitted;
  }

  /** Reads all files, and checks that each continues the previous one. */
  void verify(Consumer<String> progress) throws IOException {
    var replay = new Replay();
    Optional<Instant> intact = Optional.empty();
    for (int i = 0; i < files.size(); i++) {
      progress.accept("verifying file %d of %d".formatted(i + 1, files.size()));
      try {
        intact = Optional.of(replay.read(files.get(i)).getLast().time());
      } catch (IllegalArgumentException e) {
        throw new DamagedException(
            e.getMessage(),
            intact
                .map(it -> "Copy that file again, or restore to a time until " + it)
                .orElse(Selection.BASE_REMEDY));
      }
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
  public BackupSource open(ReplayedBackup.Folders temporary, Consumer<String> progress)
      throws IOException {
    if (target.isEmpty()) {
      return new Version4Backup(files.getFirst());
    }
    verify(progress);
    return new ReplayedBackup(files, target.get(), temporary, progress);
  }
}

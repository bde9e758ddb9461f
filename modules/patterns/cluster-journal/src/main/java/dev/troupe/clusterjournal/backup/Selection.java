package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.backup.BackupFolder.Base;
import dev.troupe.clusterjournal.backup.BackupFolder.Increment;
import dev.troupe.clusterjournal.backup.Chain.DamagedException;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the point that a restore was asked for, or refuses. It never settles for an older one:
 * where a file is missing or a time has no point, the error names the point that the operator can
 * ask for instead. Blocks on file I/O.
 */
record Selection(BackupFolder folder, History history) {
  static final String BASE_REMEDY =
      "Copy that file again. If it is lost, move it out of the folder: a restore of the folder then starts from the previous base";

  /** A name has the time at which a cut began, and a cut takes less than this. */
  private static final Duration MAX_CUT = Duration.ofMinutes(1);

  /** An increment whose points are around a time. */
  private record Candidate(Increment increment, List<Point> points) {}

  /** A point of a candidate that is not after a time, while the next one is. */
  private record Bracket(Candidate in, int index) {
    Point point() {
      return in.points().get(index);
    }

    Point next() {
      return in.points().get(index + 1);
    }

    boolean contains(Point other) {
      var name = PointName.of(other);
      return name.isAfter(PointName.of(point())) && PointName.of(next()).isAfter(name);
    }
  }

  Chain newest() throws IOException {
    for (History.Unreadable it : history.unreadable) {
      if (it.isNewest()) {
        throw damaged(it.damage());
      }
    }
    if (history.lacksNewerFiles) {
      // Not a doubt: another node may have written them to a folder of its own.
      throw new Chain.AbsentException(damaged(newerFilesMissing()).getMessage());
    }
    Optional<PointName> later = history.laterBranch();
    if (later.isPresent()) {
      throw new Chain.AbsentException(
          "%s has two branches, as after a rollback of the data and backup volumes. One ends at %s, and the other at %s: restore to one of these times"
              .formatted(
                  folder.path(),
                  history.newestRestorable().orElseThrow().time(),
                  later.get().time()));
    }
    Optional<PointName> newest = history.newest();
    if (!history.withoutPoints.isEmpty()) {
      SerialFiles.Base base = history.withoutPoints.getLast();
      if (newest.isEmpty() || base.time().isAfter(newest.get().time())) {
        return new Chain(List.of(base.file()), Optional.empty());
      }
    }
    long id = newest.orElseThrow(() -> damaged(folder.path() + " has no base")).id();
    if (!history.isRestorable(id)) {
      throw unreachable(history.incrementTo(id).orElseThrow());
    }
    List<Path> files = history.filesTo(id);
    if (files.size() > 1) {
      return new Chain(files, Optional.of(read(history.incrementTo(id).orElseThrow()).getLast()));
    }
    Point point = pointOf(history.baseOf(id));
    if (history.incrementTo(id).isEmpty() && point.origin() != point.id()) {
      // It was written before the base, so the copy is partial.
      throw damaged(
          "%s lacks the increment that ends at %s, and any later ones"
              .formatted(folder.path(), point.time()));
    }
    return new Chain(files, Optional.of(point));
  }

  /**
   * Selects the point that has exactly this time, or else the last one before it. A clock that was
   * set back passes a time twice: the first pass counts, so that no later write is restored.
   */
  Chain at(Instant time) throws IOException {
    for (Base base : history.bases.reversed()) {
      if (base.at().time().equals(time)) {
        return new Chain(List.of(base.file()), Optional.of(pointOf(base)));
      }
    }
    var candidates = new ArrayList<Candidate>();
    var damage = new ArrayList<DamagedException>();
    for (Increment it : history.increments) {
      try {
        if (mayContain(it, time)) {
          if (!history.isRestorable(it.from())) {
            throw unreachable(it);
          }
          candidates.add(new Candidate(it, read(it)));
        }
      } catch (DamagedException e) {
        damage.add(e);
      }
    }
    for (Candidate it : candidates.reversed()) {
      for (Point point : it.points()) {
        if (point.time().equals(time)) {
          return chain(it, point);
        }
      }
    }
    List<Bracket> brackets = brackets(candidates, time);
    Optional<Bracket> first =
        brackets.stream().filter(it -> !isGap(it.in().points(), it.index())).findFirst();
    if (first.isPresent()) {
      // Another branch may have a point in between.
      Bracket closest = first.get();
      for (Bracket other : brackets) {
        closest = closest.contains(other.point()) ? other : closest;
      }
      return chain(closest.in(), closest.point());
    }
    Optional<String> gap =
        brackets.stream()
            .findFirst()
            .map(
                it ->
                    "they have no point between %s and %s, so restore to one of those two"
                        .formatted(it.point().time(), it.next().time()));
    if (gap.isEmpty() && !damage.isEmpty()) {
      throw damage.getFirst();
    }
    throw notCovered(time, gap);
  }

  private static List<Bracket> brackets(List<Candidate> candidates, Instant time) {
    long millis = time.toEpochMilli();
    return candidates.stream()
        .flatMap(it -> IntStream.range(0, it.points().size() - 1).mapToObj(i -> new Bracket(it, i)))
        .filter(it -> it.point().at() <= millis && millis < it.next().at())
        .toList();
  }

  /**
   * Returns whether a point of an increment is so long before the next that it cannot stand for the
   * times between them.
   */
  static boolean isGap(List<Point> points, int index) {
    long distance = points.get(index + 1).at() - points.get(index).at();
    return distance < 0 || distance > maxDistance(spacing(points));
  }

  /** Returns how long a point can stand for later times. Both are in milliseconds. */
  static long maxDistance(long spacing) {
    return 2000 + 3 * spacing;
  }

  /** Earlier releases did not record it. After an outage their first distance says nothing. */
  private static long spacing(List<Point> points) {
    if (points.getLast().details().isPresent()) {
      return points.getLast().details().get().spacing();
    }
    long least = points.size() > 2 ? Long.MAX_VALUE : 1000;
    for (int i = 1; i < points.size(); i++) {
      least = Math.min(least, Math.abs(points.get(i).at() - points.get(i - 1).at()));
    }
    return least;
  }

  private boolean mayContain(Increment increment, Instant time) {
    Instant end = increment.to().time();
    Optional<Instant> start = history.find(increment.from()).map(PointName::time);
    if (start.isEmpty()) { // The missing files may have the time.
      return !time.isAfter(end)
          && history.bases.stream()
              .anyMatch(it -> increment.to().isAfter(it.at()) && !it.at().time().isAfter(time))
          && history.bases.stream()
              .noneMatch(it -> it.at().time().isAfter(time) && increment.to().isAfter(it.at()));
    }
    return end.isBefore(start.get())
        ? history.isRestorable(increment.from())
        : !time.isBefore(start.get()) && !time.isAfter(end.plus(MAX_CUT));
  }

  private Chain chain(Candidate in, Point point) {
    var files = new ArrayList<>(history.filesTo(in.increment().from()));
    if (point.id() != in.increment().from()) {
      files.add(in.increment().file());
    }
    return new Chain(files, Optional.of(point));
  }

  private List<Point> read(Increment increment) throws IOException {
    try {
      return Replay.points(increment);
    } catch (IllegalArgumentException e) {
      throw new DamagedException(
          e.getMessage(),
          "Copy that file again, or restore to a time until "
              + history.find(increment.from()).orElseThrow().time());
    }
  }

  private Point pointOf(Base base) throws IOException {
    try {
      return Replay.point(base);
    } catch (IllegalArgumentException e) {
      throw new DamagedException(e.getMessage(), BASE_REMEDY);
    }
  }

  private DamagedException unreachable(Increment increment) throws IOException {
    Increment first = history.incrementsTo(increment.from()).stream().findFirst().orElse(increment);
    return damaged(
        history.unreadable.isEmpty()
            ? missingBefore(first)
            : history.unreadable.getFirst().damage());
  }

  String newerFilesMissing() {
    return "%s ends at an upgrade of Troupe, and lacks the base that follows, unless that is still being written"
        .formatted(folder.path());
  }

  /** Names the file that an increment continues. */
  String missingBefore(Increment increment) throws IOException {
    Optional<Point> first;
    try {
      first = BackupReader.firstPoint(increment.file());
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    }
    if (first.isEmpty()) {
      return BackupReader.damaged(increment.file(), "it has no point").getMessage();
    }
    return first.get().origin() == first.get().id() || increment.from() == increment.to().id()
        ? "%s lacks the base of %s, unless that is still being written"
            .formatted(folder.path(), first.get().time())
        : "%s lacks the increment that ends at %s, which %s continues"
            .formatted(folder.path(), first.get().time(), increment.file().getFileName());
  }

  private DamagedException damaged(String damage) {
    return new DamagedException(
        damage,
        "Copy the folder again"
            + history
                .newestRestorable()
                .map(it -> ", or restore to a time until " + it.time())
                .orElse(""));
  }

  private IllegalArgumentException notCovered(Instant time, Optional<String> gap) {
    Optional<Instant> before =
        Stream.concat(
                history.bases.stream().map(Base::at),
                history.increments.stream().map(Increment::to))
            .filter(it -> history.isRestorable(it.id()) && it.time().isBefore(time))
            .map(PointName::time)
            .max(Instant::compareTo);
    return new Chain.AbsentException(
        "the backups in %s do not cover %s: %s. 'troupe journal verify' prints the times that they cover"
            .formatted(
                folder.path(),
                time,
                gap.or(() -> before.map(it -> "the last point before it is " + it))
                    .orElse("no base is that old")));
  }
}

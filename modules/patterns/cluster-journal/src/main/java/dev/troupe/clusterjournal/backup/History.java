package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.backup.BackupFolder.Base;
import dev.troupe.clusterjournal.backup.BackupFolder.Increment;
import dev.troupe.clusterjournal.protocol.Admin.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The points at which a folder's files end, linked by its increments. A point can be restored if a
 * base has it, or increments lead to it from one. Two nodes may continue the same point, and each
 * branch is as valid as the other.
 */
final class History {

  /**
   * A file of an earlier format whose place is unknown, because it cannot be read.
   *
   * @param isNewest whether no intact file is known to be newer
   */
  record Unreadable(String damage, boolean isNewest) {}

  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  final List<Base> bases;
  final List<Increment> increments;
  final List<Unreadable> unreadable = new ArrayList<>();

  /** The bases of format version 4, oldest first. */
  final List<SerialFiles.Base> withoutPoints = new ArrayList<>();

  /** Whether the files of an earlier format say that newer ones follow, and none does. */
  boolean lacksNewerFiles;

  private final Map<Long, Base> baseAt = new TreeMap<>();
  private final Map<Long, Increment> incrementTo = new TreeMap<>();
  private final Map<Long, List<Increment>> incrementsFrom = new TreeMap<>();
  private final Set<Long> restorable = new TreeSet<>();

  History(List<Base> bases, List<Increment> increments) {
    this.bases = bases.stream().sorted(Comparator.comparing(Base::at)).toList();
    this.increments = increments.stream().sorted(Comparator.comparing(Increment::to)).toList();
    bases.forEach(it -> baseAt.put(it.at().id(), it));
    for (Increment it : increments) {
      incrementTo.put(it.to().id(), it);
      if (it.from() != it.to().id()) {
        incrementsFrom.computeIfAbsent(it.from(), any -> new ArrayList<>()).add(it);
      }
    }
    var reached = new ArrayDeque<>(baseAt.keySet());
    while (!reached.isEmpty()) {
      long point = reached.remove();
      if (restorable.add(point)) {
        incrementsFrom.getOrDefault(point, List.of()).forEach(it -> reached.add(it.to().id()));
      }
    }
  }

  /** Lists the files of this release's format, and reads none. */
  static History ofNames(BackupFolder folder) throws IOException {
    return new History(folder.bases(), folder.increments());
  }

  /** Also reads the increments of earlier formats, and the beginnings of their bases. */
  static History read(BackupFolder folder) throws IOException {
    var bases = new ArrayList<>(folder.bases());
    var increments = new ArrayList<>(folder.increments());
    var earlier = new SerialFiles(folder);
    var withoutPoints = new ArrayList<SerialFiles.Base>();
    var unreadable = new ArrayList<Unreadable>();
    var earlierBases = earlier.bases();
    // A rollback writes the earlier format again, after this release's files.
    Instant newest = bases.isEmpty() ? Instant.MIN : bases.getLast().at().time();
    boolean endsInEarlierFormat = earlierBases.stream().anyMatch(it -> it.time().isAfter(newest));
    long lastIntact = 0;
    for (SerialFiles.Base base : earlierBases.reversed()) {
      try {
        base.point()
            .ifPresentOrElse(
                it -> bases.add(new Base(base.file(), it)), () -> withoutPoints.addFirst(base));
        lastIntact = Math.max(lastIntact, base.serial());
      } catch (IllegalArgumentException e) {
        unreadable.add(new Unreadable(e.getMessage(), endsInEarlierFormat && lastIntact == 0));
      }
    }
    for (var file : earlier.increments().descendingMap().entrySet()) {
      try {
        increments.add(SerialFiles.read(file.getValue()));
        lastIntact = Math.max(lastIntact, file.getKey());
      } catch (IllegalArgumentException e) {
        if (!SerialFiles.isEnd(file.getValue())) {
          unreadable.add(
              new Unreadable(e.getMessage(), endsInEarlierFormat && file.getKey() > lastIntact));
        }
      }
    }
    var history = new History(bases, increments);
    history.withoutPoints.addAll(withoutPoints);
    history.unreadable.addAll(unreadable);
    var last = earlier.increments().lastEntry();
    history.lacksNewerFiles =
        endsInEarlierFormat && last != null && SerialFiles.isEnd(last.getValue());
    return history;
  }

  private Stream<PointName> points() {
    return Stream.concat(bases.stream().map(Base::at), increments.stream().map(Increment::to));
  }

  /** Returns the newest point that any file has, whether or not it can be restored. */
  Optional<PointName> newest() {
    return points().filter(it -> !incrementsFrom.containsKey(it.id())).max(PointName::compareTo);
  }

  Optional<PointName> newestRestorable() {
    return points()
        .filter(it -> isRestorable(it.id()) && !incrementsFrom.containsKey(it.id()))
        .max(PointName::compareTo);
  }

  /**
   * Returns the end of a branch that is clearly later than the newest point, although its log is
   * shorter. Either the data was rolled back together with the folder, so that no node noticed, or
   * the clock of a second writer was ahead. The files cannot tell which branch is the live one.
   */
  Optional<PointName> laterBranch() {
    return newestRestorable()
        .flatMap(
            newest ->
                points()
                    .filter(it -> isRestorable(it.id()) && !incrementsFrom.containsKey(it.id()))
                    .filter(it -> it.history() == newest.history())
                    .filter(it -> it.time().isAfter(newest.time().plus(CLOCK_TOLERANCE)))
                    .filter(it -> !Collections.disjoint(ancestors(it.id()), ancestors(newest.id())))
                    .max(Comparator.comparing(PointName::time)));
  }

  private Set<Long> ancestors(long point) {
    var found = new TreeSet<Long>();
    long at = point;
    while (found.add(at) && incrementTo.containsKey(at)) {
      at = incrementTo.get(at).from();
    }
    return found;
  }

  boolean isRestorable(long point) {
    return restorable.contains(point);
  }

  Optional<PointName> find(long point) {
    return Optional.ofNullable(baseAt.get(point))
        .map(Base::at)
        .or(() -> incrementTo(point).map(Increment::to));
  }

  /** Returns the point that the log's record names. */
  Optional<PointName> find(Repository record) {
    return points()
        .filter(it -> it.history() == record.history() && it.index() == record.index())
        .filter(it -> it.time().toEpochMilli() == record.at())
        .findFirst();
  }

  Optional<Increment> incrementTo(long point) {
    return Optional.ofNullable(incrementTo.get(point));
  }

  /** Returns the increments that lead to a point, from a base or from where a file is missing. */
  List<Increment> incrementsTo(long point) {
    var found = new ArrayDeque<Increment>();
    long at = point;
    // The second condition also ends the cycle of an increment that ends where it begins.
    while (!baseAt.containsKey(at) && found.size() < increments.size()) {
      Increment next = incrementTo.get(at);
      if (next == null || next.equals(found.peekFirst())) {
        break;
      }
      found.addFirst(next);
      at = next.from();
    }
    return List.copyOf(found);
  }

  /** Returns the nearest base before a point that can be restored. */
  Base baseOf(long point) {
    List<Increment> path = incrementsTo(point);
    return baseAt.get(path.isEmpty() ? point : path.getFirst().from());
  }

  /** Returns that base, and the increments from there. */
  List<Path> filesTo(long point) {
    return Stream.concat(
            Stream.of(baseOf(point).file()), incrementsTo(point).stream().map(Increment::file))
        .toList();
  }
}

package dev.troupe.clusterjournal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The continuous backup of one journal: bases such as {@code
 * journal-42-000007-20270131T020000Z.gz}, and increments such as {@code
 * journal-42-increments/000008.gz}. A base has the state at the end of the increment with its
 * serial number. Those numbers order the files, so a wrong clock cannot make retention delete the
 * newest. Other files are never touched: if a lost journal starts again empty, its backups do not
 * displace those of the old one. Blocks on file I/O.
 *
 * @param journal the journal's identity
 */
@API(status = API.Status.INTERNAL)
public record BackupFolder(Path path, long journal) {

  /** A base. */
  public record Entry(Path file, long serial, Instant startedAt) {}

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String BASE = "journal-(\\d{1,19})-(\\d{6,18})-(\\w+)\\.gz";
  private static final String INCREMENT = "(\\d{6,18})\\.gz";
  private static final String INCREMENTS = "-increments";

  /**
   * Interprets a path that an operator has given: a folder with the backups of one journal, or such
   * a folder followed by {@code journal-ID}.
   *
   * @return a folder that has a base; empty if the path can only mean a file
   */
  public static Optional<BackupFolder> at(Path given) throws IOException {
    boolean namesJournal =
        Files.notExists(given) && given.getFileName().toString().matches("journal-\\d+");
    if (!namesJournal && !Files.isDirectory(given)) {
      return Optional.empty();
    }
    Path path = namesJournal ? given.toAbsolutePath().getParent() : given;
    var found = new TreeMap<String, BackupFolder>();
    for (MatchResult name : matching(path, BASE)) {
      var folder = new BackupFolder(path, Long.parseUnsignedLong(name.group(1)));
      if (!folder.list().isEmpty() && (!namesJournal || given.endsWith(folder.prefix()))) {
        found.put(
            "%s (last base %s)"
                .formatted(path.resolve(folder.prefix()), folder.list().getLast().startedAt()),
            folder);
      }
    }
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          found.isEmpty()
              ? given + " has no backup: name the folder with the files journal-*.gz"
              : "%s has the backups of several journals: name one of %s"
                  .formatted(given, found.keySet()));
    }
    return Optional.of(found.firstEntry().getValue());
  }

  static boolean isIncrement(Path file) {
    return file.toAbsolutePath().getParent().toString().endsWith(INCREMENTS)
        && file.getFileName().toString().matches(INCREMENT);
  }

  static List<MatchResult> matching(Path folder, String regex) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    var pattern = Pattern.compile(regex);
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .sorted()
          .map(it -> pattern.matcher(it.getFileName().toString()))
          .filter(Matcher::matches)
          .map(Matcher::toMatchResult)
          .toList();
    }
  }

  private String prefix() {
    return "journal-" + journal;
  }

  private Path incrementFolder() {
    return path.resolve(prefix() + INCREMENTS);
  }

  /** Returns the complete bases, oldest first. */
  public List<Entry> list() throws IOException {
    var entries = new ArrayList<Entry>();
    for (MatchResult name : matching(path, BASE)) {
      try {
        if (name.group(1).equals(Long.toString(journal))) {
          entries.add(
              new Entry(
                  path.resolve(name.group()),
                  Long.parseLong(name.group(2)),
                  TIME.parse(name.group(3), Instant::from)));
        }
      } catch (DateTimeParseException other) {
        // Not a scheduled backup.
      }
    }
    entries.sort(Comparator.comparingLong(Entry::serial));
    return entries;
  }

  /** Returns the complete increments, by serial number. */
  public NavigableMap<Long, Path> increments() throws IOException {
    var all = new TreeMap<Long, Path>();
    matching(incrementFolder(), INCREMENT)
        .forEach(it -> all.put(Long.valueOf(it.group(1)), incrementFolder().resolve(it.group())));
    return all;
  }

  /** Returns whether there is a base, and every increment from the newest one to this number. */
  boolean reaches(long serial) throws IOException {
    var bases = list();
    return !bases.isEmpty()
        && LongStream.rangeClosed(bases.getLast().serial(), serial)
            .allMatch(increments()::containsKey);
  }

  Path base(long serial, Instant time) {
    return path.resolve(
        String.format(Locale.ROOT, "%s-%06d-%s.gz", prefix(), serial, TIME.format(time)));
  }

  Path increment(long serial) {
    return incrementFolder().resolve(String.format(Locale.ROOT, "%06d.gz", serial));
  }

  /** Creates the folders, and fails if their disk has less than this free. */
  public BackupFolder check(long reserve) throws IOException {
    Files.createDirectories(incrementFolder());
    BackupFile.requireSpace(path, 0, reserve);
    return this;
  }

  /** Deletes what interrupted backups have left. */
  void clean() throws IOException {
    for (Path folder : List.of(path, incrementFolder())) {
      for (MatchResult name :
          matching(
              folder, (folder == path ? prefix() + "-" : "") + "\\d{6,}.*\\.gz(\\.\\d+)?\\.part")) {
        Files.deleteIfExists(folder.resolve(name.group()));
      }
    }
  }

  /** Deletes the oldest bases beyond this number with their increments, but never this base. */
  void retain(int count, Path verified) throws IOException {
    var others = list().stream().filter(it -> !it.file().equals(verified)).toList();
    for (Entry base : others.subList(0, Math.max(0, others.size() - (count - 1)))) {
      Files.deleteIfExists(base.file());
    }
    for (Path increment : increments().headMap(list().getFirst().serial()).values()) {
      Files.deleteIfExists(increment);
    }
  }
}

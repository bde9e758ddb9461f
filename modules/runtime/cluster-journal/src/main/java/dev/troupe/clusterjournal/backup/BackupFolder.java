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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The scheduled backups of one journal in a folder, such as {@code
 * journal-42-000007-20270131T020000Z.gz}. They are ordered by their serial numbers, so a wrong
 * clock cannot make retention delete the newest. Other files are never touched: if a lost journal
 * starts again empty, its backups do not displace those of the old one. Blocks on file I/O.
 *
 * @param journal the journal's identity
 */
@API(status = API.Status.INTERNAL)
public record BackupFolder(Path path, long journal) {

  public record Entry(Path file, long serial, Instant startedAt) {}

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns the complete backups, oldest first. */
  public List<Entry> list() throws IOException {
    return list(".gz");
  }

  private List<Entry> list(String suffix) throws IOException {
    var name =
        Pattern.compile("journal-" + journal + "-(\\d{6,18})-(\\w+)" + Pattern.quote(suffix));
    var entries = new ArrayList<Entry>();
    if (Files.isDirectory(path)) {
      try (Stream<Path> files = Files.list(path)) {
        for (Path file : files.sorted().toList()) {
          var parts = name.matcher(file.getFileName().toString());
          try {
            if (parts.matches()) {
              long serial = Long.parseLong(parts.group(1));
              entries.add(new Entry(file, serial, TIME.parse(parts.group(2), Instant::from)));
            }
          } catch (DateTimeParseException other) {
            // Not a scheduled backup.
          }
        }
      }
    }
    entries.sort(Comparator.comparingLong(Entry::serial));
    return entries;
  }

  /** Deletes what interrupted backups have left, and returns the path of the next one. */
  public Path prepare(Instant now) throws IOException {
    Files.createDirectories(path);
    delete(list(".gz" + BackupFile.INCOMPLETE));
    long serial = list().stream().mapToLong(Entry::serial).max().orElse(0) + 1;
    return path.resolve(
        String.format(Locale.ROOT, "journal-%d-%06d-%s.gz", journal, serial, TIME.format(now)));
  }

  /** Deletes the oldest backups beyond this number, but never the one that was just verified. */
  public void retain(int count, Path verified) throws IOException {
    var others = list().stream().filter(it -> !it.file().equals(verified)).toList();
    delete(others.subList(0, Math.max(0, others.size() - (count - 1))));
  }

  private static void delete(List<Entry> entries) throws IOException {
    for (Entry entry : entries) {
      Files.deleteIfExists(entry.file());
    }
  }
}

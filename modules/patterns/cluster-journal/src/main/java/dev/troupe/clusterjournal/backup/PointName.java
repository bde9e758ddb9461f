package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * What the name of a file says about the point at which it ends. Points are ordered by the log, so
 * neither a wrong clock nor a new volume can make an old one seem new.
 *
 * @param history rises with each forced new cluster and each {@link Generation}, which use log
 *     indexes again
 * @param index that of the journal's first group
 * @param id the point's random id, so that different files never have the same name
 */
@API(status = API.Status.INTERNAL)
public record PointName(int history, long index, Instant time, long id)
    implements Comparable<PointName> {

  private static final Pattern SYNTAX =
      Pattern.compile("(\\d{1,9})-(\\d{12,18})-(\\d{8}T\\d{9}Z)-([0-9a-f]{16})");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Comparator<PointName> ORDER =
      Comparator.comparingInt(PointName::history)
          .thenComparingLong(PointName::index)
          .thenComparing(PointName::time)
          .thenComparingLong(PointName::id);

  public static PointName of(Point point) {
    Mark first = point.groups().get(ClusterJournalSettings.group(0));
    return new PointName(
        point.lostDisks(), first == null ? 0 : first.index(), point.time(), point.id());
  }

  static Optional<PointName> parse(String text) {
    var parts = SYNTAX.matcher(text);
    try {
      return !parts.matches()
          ? Optional.empty()
          : Optional.of(
              new PointName(
                  Integer.parseInt(parts.group(1)),
                  Long.parseLong(parts.group(2)),
                  TIME.parse(parts.group(3), Instant::from),
                  Long.parseUnsignedLong(parts.group(4), 16)));
    } catch (DateTimeParseException notATime) {
      return Optional.empty();
    }
  }

  boolean isAfter(PointName other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(PointName other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%d-%012d-%s-%016x", history, index, TIME.format(time), id);
  }
}

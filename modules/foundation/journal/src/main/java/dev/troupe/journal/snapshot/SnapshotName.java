package dev.troupe.journal.snapshot;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * The name of a snapshot file, {@code key~sequenceNr~timestamp.snapshot}. Ordered by sequence
 * number, then timestamp.
 *
 * @param key the persistence id, encoded for case-insensitive file systems with short names
 * @param sequenceNr the sequence number of the last event in the snapshot
 * @param timestamp when it was taken, in milliseconds since the epoch
 */
@API(status = API.Status.INTERNAL)
public record SnapshotName(String key, long sequenceNr, long timestamp)
    implements Comparable<SnapshotName> {

  private static final Pattern FILE = Pattern.compile("(.+)~(\\d+)~(-?\\d+)\\.snapshot");
  private static final int LONGEST_KEY = 150;
  private static final Comparator<SnapshotName> ORDER =
      Comparator.<SnapshotName, String>comparing(SnapshotName::key)
          .thenComparingLong(SnapshotName::sequenceNr)
          .thenComparingLong(SnapshotName::timestamp);

  static SnapshotName of(String persistenceId, long sequenceNr, long timestamp) {
    return new SnapshotName(key(persistenceId), sequenceNr, timestamp);
  }

  static Optional<SnapshotName> parse(String file) {
    Matcher matcher = FILE.matcher(file);
    return matcher.matches()
        ? Optional.of(
            new SnapshotName(
                matcher.group(1),
                Long.parseLong(matcher.group(2)),
                Long.parseLong(matcher.group(3))))
        : Optional.empty();
  }

  String file() {
    return "%s~%d~%d.snapshot".formatted(key, sequenceNr, timestamp);
  }

  /**
   * Keeps lowercase letters, digits, {@code _}, {@code -} and any dot but a leading one, and
   * percent-encodes the rest. A long key is truncated and ends with a hash of the whole id.
   */
  static String key(String persistenceId) {
    StringBuilder key = new StringBuilder();
    for (byte b : persistenceId.getBytes(StandardCharsets.UTF_8)) {
      boolean plain = (b >= 'a' && b <= 'z') || (b >= '0' && b <= '9') || b == '_' || b == '-';
      if (plain || (b == '.' && !key.isEmpty())) {
        key.append((char) b);
      } else {
        key.append('%').append(HexFormat.of().toHexDigits(b));
      }
    }
    if (key.length() <= LONGEST_KEY) {
      return key.toString();
    }
    return key.substring(0, LONGEST_KEY - 66) + "%%" + sha256(persistenceId);
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException everyJavaHasIt) {
      throw new IllegalStateException(everyJavaHasIt);
    }
  }

  @Override
  public int compareTo(SnapshotName other) {
    return ORDER.compare(this, other);
  }
}

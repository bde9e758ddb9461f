package dev.troupe.node.registers;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.text.Texts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings under {@code troupe.registers}. The three limits affect the replicated state, so the
 * group's rules hold them; the configured values are used only to bootstrap the group.
 *
 * @param maxKeys the maximum number of keys with a value
 * @param maxKeyBytes in UTF-8
 * @param maxValueBytes in UTF-8
 * @param timeout how long a request waits for a leader and its reply
 */
public record RegistersSettings(int maxKeys, int maxKeyBytes, int maxValueBytes, Duration timeout) {

  private static final String PATH = "troupe.registers";
  private static final String LOG = "troupe.replicated-log.";

  /** An upper bound of a command's size without its strings. */
  private static final int FRAME = 64;

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static RegistersSettings from(Config config) {
    var keys = new Keys(config);
    int key = keys.integer(PATH + ".max-key-bytes", 1, 1 << 16);
    int value = keys.integer(PATH + ".max-value-bytes", 1, 1 << 26);
    String own = LOG + "groups." + Registers.GROUP + ".max-command-bytes";
    String limit = config.hasPath(own) ? own : LOG + "max-command-bytes";
    int max = keys.integer(limit, 1, Integer.MAX_VALUE);
    long longest = 2L * value + key + FRAME; // a compare-and-set has two values
    if (longest > max) {
      throw keys.refuse(
          PATH + ".max-value-bytes",
          "a compare-and-set has two values and a key, %d bytes: raise %s = %d, or lower this"
              .formatted(longest, limit, max));
    }
    return new RegistersSettings(
        keys.integer(PATH + ".max-keys", 1, 100_000_000),
        key,
        value,
        keys.duration(PATH + ".timeout", Duration.ofMillis(1)));
  }

  /** Returns the limits that must be the same on all members. */
  public SortedMap<String, Long> limits() {
    var limits = new TreeMap<String, Long>();
    limits.put("max-keys", (long) maxKeys);
    limits.put("max-key-bytes", (long) maxKeyBytes);
    limits.put("max-value-bytes", (long) maxValueBytes);
    return limits;
  }

  /** Returns these settings with the limits from the group's rules. */
  RegistersSettings limitedBy(SortedMap<String, Long> limits) {
    return new RegistersSettings(
        limits.getOrDefault("max-keys", (long) maxKeys).intValue(),
        limits.getOrDefault("max-key-bytes", (long) maxKeyBytes).intValue(),
        limits.getOrDefault("max-value-bytes", (long) maxValueBytes).intValue(),
        timeout);
  }

  /** Returns an error message if the key is invalid. */
  public Optional<String> faultOfKey(String key) {
    return fault("key", key, maxKeyBytes);
  }

  /** Returns an error message if the value is invalid. */
  public Optional<String> faultOfValue(String value) {
    return fault("value", value, maxValueBytes);
  }

  private static Optional<String> fault(String what, String text, int max) {
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    return bytes <= max
        ? Texts.fault(text).map(fault -> what + ": " + fault)
        : Optional.of("%s: at most %d bytes in UTF-8, not %d".formatted(what, max, bytes));
  }
}

package dev.troupe.transactions.saga;

import org.apiguardian.api.API;

/**
 * Tells two payments of one amount apart. A hash of the signal's id is stored beside its value, in
 * an entry that earlier releases keep and ignore.
 */
@API(status = API.Status.INTERNAL)
public final class SignalIds {
  /**
   * Starts the ids that the command and the live page make up for their retries. The same event may
   * also arrive under its real id, so they tell nothing apart.
   */
  public static final String GENERATED = "troupe-";

  private static final String ENTRY = "id";

  private SignalIds() {}

  /** Adds the id to a value, unless it is generated or the value leaves no room for it. */
  public static Facts with(Facts value, String id, long hash) {
    String text = Long.toHexString(hash);
    boolean fits = value.bytes() + ENTRY.length() + text.length() <= Facts.MOST_BYTES;
    return fits && !id.startsWith(GENERATED) ? value.with(ENTRY, text) : value;
  }

  /** Returns whether both values have an id, and not the same one. */
  public static boolean differ(Facts one, Facts other) {
    return one.has(ENTRY) && other.has(ENTRY) && !areEqual(one, other);
  }

  /** Returns whether both values have the same id. */
  public static boolean areEqual(Facts one, Facts other) {
    return one.has(ENTRY) && one.find(ENTRY).equals(other.find(ENTRY));
  }
}

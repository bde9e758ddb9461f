package dev.troupe.transactions.saga;

import java.util.function.BooleanSupplier;
import org.apiguardian.api.API;

/**
 * Tells a second payment from a repeated webhook, whatever their values. A hash of the signal's id
 * is stored beside its value, in an entry that earlier releases keep and ignore.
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

  /** Returns whether these are one signal. Their ids decide if both have one. */
  public static boolean areSame(Facts one, Facts other, BooleanSupplier haveEqualValues) {
    return one.has(ENTRY) && other.has(ENTRY)
        ? one.text(ENTRY).equals(other.text(ENTRY))
        : haveEqualValues.getAsBoolean();
  }
}

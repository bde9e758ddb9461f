package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Which of Jackson's conversions of a stored scalar to its field's type are accepted. */
enum Conversions {
  /** A codec has written the value, so a conversion means that the field's type has changed. */
  NONE,

  /** An untyped client or a migration may have written the value, with {@code "5"} for a number. */
  LOSSLESS,

  /**
   * Accepts the same conversions as {@link #LOSSLESS}. It compares each element of a collection
   * with the one that reads back as it, because a constructor or a set may have moved that element.
   */
  LOSSLESS_IN_ANY_ORDER,

  /** The value is an application's class as plain JSON. */
  ALL;

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern DATE_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT");

  /** Not midnight. With a zone, the application's own code may turn it into another day's start. */
  private static final Pattern LOCAL_TIME_OF_DAY =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[0:.]*[1-9][\\d:.]*");

  private static final Pattern TIME_OR_ZONE = Pattern.compile("[TZ+-]");
  private static final Pattern MIDNIGHT_OR_UTC = Pattern.compile("(T[0:.]+)?(Z|\\+00:00)?");
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d{1,4})?");

  /** A postcode or a telephone number, for example, which is not the same without its prefix. */
  private static final Pattern PREFIXED_DIGITS = Pattern.compile("[0+]\\d{1,40}");

  /** What epoch milliseconds become when they are read as seconds. */
  private static final Pattern FAR_FUTURE = Pattern.compile("\\+\\d{5,}-\\d\\d-\\d\\d");

  /**
   * @param seen what this build writes for the value that it has read
   */
  boolean allow(JsonNode stored, JsonNode seen) {
    if (this == ALL || !isScalar(stored) || !isScalar(seen)) {
      return true;
    } else if (FAR_FUTURE.matcher(seen.asText()).lookingAt()
        && NUMBER.matcher(stored.asText()).matches()) {
      return false;
    } else if (this == NONE
        && stored.isInt()
        && seen.isInt()
        && stored.intValue() > Byte.MAX_VALUE) {
      return seen.intValue() >= 0 || seen.intValue() != stored.intValue() - 256; // as a byte
    } else if (LOCAL_TIME_OF_DAY.matcher(stored.asText().strip()).matches()
        && DATE.matcher(seen.asText()).matches()) {
      // The time of day is lost. The dates may differ, because a constructor can sort a list.
      return false;
    } else if (stored.isTextual() && seen.isTextual()) {
      String cut = cutFromDate(stored.asText(), seen.asText());
      return cut.isEmpty() || (this != NONE && MIDNIGHT_OR_UTC.matcher(cut).matches());
    }
    return stored.getNodeType() == seen.getNodeType()
        || (this != NONE && meansTheSame(stored, seen));
  }

  /** Returns whether a map's key was read unchanged, as far as that can be told. */
  boolean allowKey(String stored, JsonNode seen) {
    return this == ALL
        || seen.has(stored)
        || !PREFIXED_DIGITS.matcher(stored).matches()
        || !seen.has(new BigInteger(stored).toString());
  }

  /**
   * Returns the form by which a scalar is found among the elements that were read. It only selects
   * the pairs: {@link #allow} still decides whether a pair has lost anything.
   */
  JsonNode forPairing(JsonNode value) {
    if (this != LOSSLESS_IN_ANY_ORDER || !isScalar(value)) {
      return value;
    }
    String text = value.asText().strip();
    if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
      return IntNode.valueOf(Boolean.parseBoolean(text) ? 1 : 0);
    }
    return NUMBER.matcher(text).matches() ? DecimalNode.valueOf(new BigDecimal(text)) : value;
  }

  private static boolean isScalar(JsonNode value) {
    return value.isTextual() || value.isNumber() || value.isBoolean();
  }

  /** Returns the time or zone that was dropped from a date, if any. */
  private static String cutFromDate(String stored, String seen) {
    boolean isShorter = DATE_TIME.matcher(stored).lookingAt() && stored.startsWith(seen);
    String cut = isShorter ? stored.substring(seen.length()) : "";
    return TIME_OR_ZONE.matcher(cut).lookingAt() ? cut : "";
  }

  private static boolean meansTheSame(JsonNode stored, JsonNode seen) {
    String text = stored.asText().strip();
    if (seen.isBoolean()) {
      return stored.isTextual() ? !text.isEmpty() : text.equals("0") || text.equals("1");
    } else if (seen.isNumber() && NUMBER.matcher(text).matches()) {
      return !PREFIXED_DIGITS.matcher(text).matches()
          && new BigDecimal(text).compareTo(new BigDecimal(seen.asText())) == 0;
    }
    return seen.isTextual() || !text.isEmpty(); // A date or a name may be written as a number.
  }
}

package dev.troupe.transactions.offsets;

import java.util.UUID;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;
import org.apiguardian.api.API;

/** The stored form and the order of a journal's offsets. */
@API(status = API.Status.INTERNAL)
public final class Offsets {

  private Offsets() {}

  /**
   * Returns an offset in its stored form, which is empty for the start of the journal.
   *
   * @throws IllegalArgumentException if offsets of this type cannot be stored
   */
  public static String text(Offset offset) {
    if (isStart(offset)) {
      return "";
    }
    return switch (offset) {
      case Sequence sequence -> Long.toString(sequence.value());
      case TimeBasedUUID time -> time.value().toString();
      default ->
          throw new IllegalArgumentException(
              "cannot store the offset %s: use a journal whose offsets are Sequence or TimeBasedUUID"
                  .formatted(offset));
    };
  }

  /** Parses the result of {@link #text}. */
  public static Offset parse(String text) {
    if (text.isEmpty()) {
      return Offset.noOffset();
    }
    return text.contains("-")
        ? Offset.timeBasedUUID(UUID.fromString(text))
        : Offset.sequence(Long.parseLong(text));
  }

  /** Returns whether the first offset comes before the second. */
  public static boolean isBefore(Offset first, Offset second) {
    if (first instanceof Sequence a && second instanceof Sequence b) {
      return a.compareTo(b) < 0;
    }
    if (first instanceof TimeBasedUUID a && second instanceof TimeBasedUUID b) {
      return a.compareTo(b) < 0;
    }
    return isStart(first) && !isStart(second);
  }

  private static boolean isStart(Offset offset) {
    return offset.equals(Offset.noOffset());
  }
}

package dev.troupe.transactions.cqrs;

import java.util.UUID;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;

/**
 * One build of a view. There can be two at a time: one that serves queries, and one that is being
 * built.
 *
 * @param view the name of the view
 * @param number higher than that of every earlier generation
 * @param version of the projection
 * @param source a description of its {@link Events}
 * @param events the number of events applied
 * @param seenTo the offset of the last event applied
 */
public record Generation(
    String view, int number, int version, State state, String source, long events, Offset seenTo) {

  /** The life cycle of a generation. */
  public enum State {
    /** It is being built, and serves no queries. */
    BUILDING,
    /** It serves queries. */
    SERVING,
    /** It cannot take over, because the journal no longer has all events. */
    INCOMPLETE,
    /** A newer generation has taken over, and this one is being deleted. */
    REPLACED
  }

  /** Returns the schema of its tables. */
  String schema() {
    return "%s_%d".formatted(view, number);
  }

  Generation with(long more, Offset last) {
    return new Generation(view, number, version, state, source, events + more, last);
  }

  Generation in(State other) {
    return new Generation(view, number, version, other, source, events, seenTo);
  }

  /** Returns whether this is the same generation, at any offset, and not replaced. */
  boolean isSameAs(Generation other) {
    return number == other.number && state != State.REPLACED;
  }

  /** Returns whether the other generation has a later offset. */
  boolean isBehind(Generation other) {
    return compare(seenTo, other.seenTo) < 0;
  }

  private static int compare(Offset one, Offset other) {
    if (one instanceof Sequence a && other instanceof Sequence b) {
      return a.compareTo(b);
    }
    if (one instanceof TimeBasedUUID a && other instanceof TimeBasedUUID b) {
      return a.compareTo(b);
    }
    return Boolean.compare(isNone(other), isNone(one));
  }

  private static boolean isNone(Offset offset) {
    return offset.equals(Offset.noOffset());
  }

  /** Returns an offset in its stored form. */
  static String text(Offset offset) {
    if (isNone(offset)) {
      return "";
    }
    return switch (offset) {
      case Sequence sequence -> "" + sequence.value();
      case TimeBasedUUID time -> time.value().toString();
      default ->
          throw new IllegalArgumentException(
              "%s cannot be kept: a view needs a journal whose offsets are Sequence or TimeBasedUUID"
                  .formatted(offset));
    };
  }

  static Offset offset(String text) {
    if (text == null || text.isEmpty()) { // some databases store the empty string as null
      return Offset.noOffset();
    }
    return text.contains("-")
        ? Offset.timeBasedUUID(UUID.fromString(text))
        : Offset.sequence(Long.parseLong(text));
  }
}

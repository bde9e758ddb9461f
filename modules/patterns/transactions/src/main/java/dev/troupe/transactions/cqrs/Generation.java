package dev.troupe.transactions.cqrs;

import dev.troupe.transactions.offsets.Offsets;
import org.apache.pekko.persistence.query.Offset;

/**
 * One build of a view. There can be two at a time: one that serves queries, and one that is being
 * built.
 *
 * @param view the name of the view
 * @param number higher than that of every earlier generation. A number is skipped if its schema
 *     name is taken
 * @param version of the projection
 * @param source a description of its {@link Events}, or {@code reset} after {@code ReadModel.reset}
 * @param events the number of events read, including those that wait after a failure or were
 *     skipped
 * @param seenTo the offset of the last of them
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

  /** Precedes the source once the journal is known to have lost events that were applied. */
  static final String AHEAD = "ahead of ";

  boolean isAhead() {
    return source.startsWith(AHEAD);
  }

  String eventSource() {
    return isAhead() ? source.substring(AHEAD.length()) : source;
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
    return Offsets.isBefore(seenTo, other.seenTo);
  }
}

package dev.troupe.reports.messages;

/**
 * One arrow of a message diagram: a message, or several similar ones that would overlap.
 *
 * @param sent the x coordinate; outside the chart if the message was sent outside the scene
 * @param received the x coordinate; equal to {@code sent} if the message was lost
 * @param delay seconds in flight of the slowest message; 0 if it was lost
 * @param count the number of messages
 */
public record Flight(
    String from,
    String to,
    String kind,
    double sent,
    double received,
    Fate fate,
    double delay,
    int count) {

  enum Fate {
    /** Received without unusual delay. */
    ARRIVED,
    /** In flight much longer than the others, because of a partition, a pause or a slow link. */
    LATE,
    /** Never received. */
    LOST
  }

  /** Returns whether both have the same kind, sender, receiver and fate. */
  boolean like(Flight other) {
    return from.equals(other.from)
        && to.equals(other.to)
        && kind.equals(other.kind)
        && fate == other.fate;
  }

  /** Merges the other flight into this one. */
  Flight and(Flight other) {
    return new Flight(
        from, to, kind, sent, received, fate, Math.max(delay, other.delay), count + other.count);
  }

  /** Returns {@code Book}, or {@code Book ×5}. */
  String label() {
    return count == 1 ? kind : kind + " ×" + count;
  }
}

package dev.troupe.benchmarks.detection;

/** An event at a watching node, independent of its detector. */
sealed interface Input {

  /** Returns when the node processes the event, which is the end of the pause if it was paused. */
  long at();

  /** The node sends its heartbeats to all peers. */
  record Round(long at, long sequence) implements Input {}

  /**
   * A peer's heartbeat arrives.
   *
   * @param sentAt when the peer sent it
   * @param incarnation the peer's incarnation
   * @param echoed the latest round of the receiver's current incarnation that the peer had
   *     received; 0 if none
   */
  record Heard(long at, int from, long sentAt, long incarnation, long echoed) implements Input {}
}

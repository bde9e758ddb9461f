package dev.troupe.membership.health;

import dev.troupe.core.node.NodeId;
import java.time.Duration;

/** A result of processing a heartbeat or a periodic check. */
public sealed interface Verdict {

  /**
   * A peer's level changed.
   *
   * @param phi its suspicion level at that time
   */
  record Changed(NodeId peer, Level from, Level to, double phi) implements Verdict {}

  /**
   * A peer that would have been marked as failed stays suspect, because too many peers vanished at
   * once. Reported once per suspicion.
   *
   * @param vanished the number of silent or recently failed peers, including this one
   * @param of the number of peers before the outage
   */
  record Spared(NodeId peer, int vanished, int of) implements Verdict {}

  /** This node was paused for this long. The time is not counted against its peers. */
  record Slept(Duration time) implements Verdict {}
}

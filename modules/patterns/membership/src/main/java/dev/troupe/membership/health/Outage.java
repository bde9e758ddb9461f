package dev.troupe.membership.health;

import java.util.Collection;

/**
 * Counts the peers that were lost at about the same time.
 *
 * @param failed peers marked as failed within the window
 * @param vanished those peers, plus the silent suspects
 * @param of the peers known to be present at the start of the window
 */
record Outage(int failed, int vanished, int of) {

  static Outage of(Collection<PeerHealth> peers, long windowStart) {
    int failed = 0;
    int silent = 0;
    int present = 0;
    for (PeerHealth peer : peers) {
      switch (peer.level()) {
        case HEALTHY -> present++;
        case SUSPECT -> {
          present++;
          silent += peer.isSilent() ? 1 : 0;
        }
        case FAILED -> failed += peer.isFailedSince(windowStart) ? 1 : 0;
        case UNKNOWN -> {}
      }
    }
    return new Outage(failed, failed + silent, failed + present);
  }

  /**
   * Returns whether another failure more likely lies with this node or the network: the limit of
   * failures is reached, or most peers (at least two) have vanished.
   */
  boolean isCascade(int maxFailures) {
    return failed >= maxFailures || vanished >= 2 && 2 * vanished > of;
  }
}

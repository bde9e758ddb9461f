package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.Alarm;
import dev.troupe.simulation.kernel.Task;
import dev.troupe.simulation.network.Route;
import org.apache.pekko.remote.UniqueAddress;

/**
 * A node's connection to another host, following the rules of Artery's class of the same name:
 * messages must fit into a queue, and system messages must arrive within a timeout.
 */
final class Association {

  private final ClusterRemoting own;
  private final Incarnation incarnation;
  private final String host;
  private final Route route;
  private UniqueAddress peer;
  private long newest = -1;
  private int queued;
  private int undelivered;
  private Alarm givingUp; // null while no system message is in flight

  Association(ClusterRemoting own, Incarnation incarnation, String host) {
    this.own = own;
    this.incarnation = incarnation;
    this.host = host;
    this.route = incarnation.node().route(host);
  }

  Route route() {
    return route;
  }

  /** Returns the latest known incarnation of the host, or {@code null}. */
  UniqueAddress peer() {
    return peer;
  }

  void observed(UniqueAddress newest) {
    if (!newest.equals(peer)) {
      peer = newest;
      reset();
    }
  }

  /** Abandons the system messages in flight. */
  void reset() {
    undelivered = 0;
    cancelGiveUp();
  }

  /**
   * Queues a message. The queue drains whenever time advances, unless the link is held.
   *
   * @return false if the queue is full
   */
  boolean offer(int size) {
    long now = incarnation.loop().nanos();
    if (now > newest) {
      newest = now;
      queued = 0;
    }
    return Math.max(queued++, route.waiting()) < size;
  }

  /**
   * Sends a system message, which is resent until it is acknowledged.
   *
   * @return false if too many are unacknowledged
   */
  boolean offerReliably(int size) {
    if (undelivered >= size) {
      return false;
    }
    undelivered++;
    if (givingUp == null) {
      scheduleGiveUp();
    }
    return true;
  }

  private void scheduleGiveUp() {
    long nanos = own.settings().GiveUpSystemMessageAfter().toNanos();
    givingUp =
        incarnation
            .loop()
            .at(
                incarnation.loop().nanos() + incarnation.toLoopNanos(nanos),
                new Task(incarnation, "timer", "system message", this::giveUp));
  }

  /**
   * Records the delivery of a system message. When the acknowledgement arrives, the timeout
   * restarts for the remaining ones.
   */
  void delivered() {
    undelivered = Math.max(0, undelivered - 1);
    if (own.receivesFrom(host)) {
      cancelGiveUp();
      if (undelivered > 0) {
        scheduleGiveUp();
      }
    }
  }

  private void cancelGiveUp() {
    if (givingUp != null) {
      givingUp.cancel();
      givingUp = null;
    }
  }

  private void giveUp() {
    givingUp = null;
    if (undelivered > 0 || !own.receivesFrom(host)) {
      own.quarantine(peer);
    }
  }
}

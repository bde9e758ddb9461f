package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.Alarm;
import dev.troupe.simulation.kernel.Task;
import dev.troupe.simulation.network.Way;
import org.apache.pekko.remote.UniqueAddress;

/**
 * A node's connection to another host, following the rules of Artery's class of the same name:
 * messages must fit into a queue, and system messages must arrive within a timeout.
 */
final class Association {

  private final ClusterRemoting own;
  private final Life life;
  private final String host;
  private final Way way;
  private UniqueAddress peer;
  private long newest = -1;
  private int queued;
  private int undelivered;
  private Alarm givingUp; // null while no system message is in flight

  Association(ClusterRemoting own, Life life, String host) {
    this.own = own;
    this.life = life;
    this.host = host;
    this.way = life.node().way(host);
  }

  Way way() {
    return way;
  }

  /** Returns the latest known incarnation of the host, or {@code null}. */
  UniqueAddress peer() {
    return peer;
  }

  void heardOf(UniqueAddress newest) {
    if (!newest.equals(peer)) {
      peer = newest;
      forget();
    }
  }

  /** Abandons the system messages in flight. */
  void forget() {
    undelivered = 0;
    rest();
  }

  /**
   * Queues a message. The queue drains whenever time advances, unless the link is held.
   *
   * @return false if the queue is full
   */
  boolean offer(int size) {
    long now = life.loop().nanos();
    if (now > newest) {
      newest = now;
      queued = 0;
    }
    return Math.max(queued++, way.waiting()) < size;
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
      await();
    }
    return true;
  }

  private void await() {
    long nanos = own.settings().GiveUpSystemMessageAfter().toNanos();
    givingUp =
        life.loop()
            .at(
                life.loop().nanos() + life.toLoopNanos(nanos),
                new Task(life, "timer", "system message", this::giveUp));
  }

  /**
   * Records the delivery of a system message. When the acknowledgement arrives, the timeout
   * restarts for the remaining ones.
   */
  void delivered() {
    undelivered = Math.max(0, undelivered - 1);
    if (own.hears(host)) {
      rest();
      if (undelivered > 0) {
        await();
      }
    }
  }

  private void rest() {
    if (givingUp != null) {
      givingUp.cancel();
      givingUp = null;
    }
  }

  private void giveUp() {
    givingUp = null;
    if (undelivered > 0 || !own.hears(host)) {
      own.quarantine(peer);
    }
  }
}

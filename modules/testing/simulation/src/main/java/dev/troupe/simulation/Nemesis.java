package dev.troupe.simulation;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * A schedule of random faults. Each kind has its own random stream, so leaving one kind out does
 * not change the others. Faults overlap, and each is undone independently. By default, at most a
 * minority of the nodes is down, paused or about to stop at any time.
 *
 * @param kinds the faults to inject
 * @param interval the mean time between two faults of one kind
 * @param lasting the mean duration of a fault
 * @param until how long the nemesis runs; it then undoes all remaining faults and starts the nodes
 *     that are down
 * @param mostDown how many nodes may be down or paused at once; a negative value means a minority,
 *     which is none of one or two nodes. Clients do not count
 */
public record Nemesis(
    Set<Fault> kinds, Duration interval, Duration lasting, Duration until, int mostDown) {

  /**
   * Returns a nemesis with all faults that do not need a Pekko Cluster, except {@link
   * Fault#BLACKHOLE}. It runs for 30 s; on average each kind occurs every 5 s and lasts 2 s.
   */
  public static Nemesis chaos() {
    return new Nemesis(
        EnumSet.range(Fault.POWER_CUT, Fault.CLOCK_JUMP),
        Duration.ofSeconds(5),
        Duration.ofSeconds(2),
        Duration.ofSeconds(30),
        -1);
  }

  /**
   * Returns a nemesis with the faults that a Pekko Cluster meets in production: kills, pauses,
   * partitions, rolling restarts, and the loss of nodes that host singletons. It runs for 20
   * minutes; on average each kind occurs every 2 minutes and lasts 20 s. That equals the
   * split-brain resolver's default {@code stable-after}, so some faults end before the resolver
   * decides and some do not.
   */
  public static Nemesis cluster() {
    return new Nemesis(
        EnumSet.of(
            Fault.KILL, Fault.PAUSE, Fault.PARTITION, Fault.ROLLING_RESTART, Fault.SINGLETON_LOST),
        Duration.ofMinutes(2),
        Duration.ofSeconds(20),
        Duration.ofMinutes(20),
        -1);
  }

  /** Returns a copy that injects only these kinds. */
  public Nemesis with(Fault first, Fault... more) {
    return new Nemesis(EnumSet.of(first, more), interval, lasting, until, mostDown);
  }

  public Nemesis every(Duration mean) {
    return new Nemesis(kinds, mean, lasting, until, mostDown);
  }

  public Nemesis lasting(Duration mean) {
    return new Nemesis(kinds, interval, mean, until, mostDown);
  }

  public Nemesis until(Duration end) {
    return new Nemesis(kinds, interval, lasting, end, mostDown);
  }

  public Nemesis mostDown(int nodes) {
    return new Nemesis(kinds, interval, lasting, until, nodes);
  }

  /** Returns a nemesis that keeps at most this many nodes down at once. */
  public Nemesis maxDown(int nodes) {
    return mostDown(nodes);
  }

  int maxDownOf(int servers) {
    return mostDown < 0 ? (servers - 1) / 2 : mostDown;
  }
}

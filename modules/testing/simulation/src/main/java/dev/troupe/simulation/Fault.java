package dev.troupe.simulation;

import java.util.List;

/**
 * The faults that a {@link Nemesis} injects. Each lasts for a random time and is then undone,
 * unless noted. See also {@link EnvironmentFault}.
 */
public enum Fault {
  /**
   * A node loses power, and restarts with the data that survived on its disk.
   *
   * @deprecated The name suggests that only the process dies. Use {@link #POWER_CUT}, which is this
   *     same constant, or {@link #KILL}.
   */
  @Deprecated
  CRASH("%1$s loses power for %2$s"),
  /** A node's process is killed, and restarts with everything that it wrote. */
  KILL("%1$s is killed, and stays down for %2$s"),
  /** A node loses power in the middle of one of its next disk writes, and restarts. */
  TORN_WRITE("%1$s will lose power during one of its next disk writes"),
  /**
   * Every fsync on a node fails, which stops its journal. The node restarts with a working disk.
   */
  FAILING_FORCE("every fsync on %1$s fails for %2$s"),
  /** A node's disk is full, which stops its journal. The node restarts with free space. */
  FULL_DISK("the disk of %1$s is full for %2$s"),
  /** A node's disk is a hundred times slower. */
  SLOW_DISK("the disk of %1$s is slow for %2$s"),
  /** A node is paused, as by a long garbage collection, and then catches up in a burst. */
  PAUSE("%1$s is paused for %2$s"),
  /** A node runs its steps one after another, and each takes up to 5 ms. */
  SLOW_CPU("the processor of %1$s is slow for %2$s"),
  /** The network is partitioned into two sides. */
  PARTITION("the network is partitioned for %2$s"),
  /** The link between two nodes drops all messages in one direction. */
  ONE_WAY_CUT("the link from %1$s to %3$s is cut for %2$s"),
  /** The link between two nodes is up to 500 ms slower in one direction. */
  SLOW_LINK("the link from %1$s to %3$s is slow for %2$s"),
  /**
   * The link between two nodes holds back the messages of one direction, then delivers them in a
   * burst.
   */
  HELD_LINK("the link from %1$s to %3$s holds its messages back for %2$s"),
  /** A node's wall clock jumps by up to a minute, forward or back. The jump is not undone. */
  CLOCK_JUMP("the wall clock of %1$s jumps"),

  // The next three apply only to nodes that form a Pekko Cluster, and are ignored elsewhere.

  /**
   * The nodes shut down gracefully and restart one by one, as in a deployment. Each waits until the
   * previous one is up again. A node that has not exited after 30 s is killed. The fault's duration
   * is the time for which each node stays down, even if an {@code onExit} listener restarts it. A
   * rolling restart that is due during another is skipped.
   */
  ROLLING_RESTART("a rolling restart keeps each node down for %2$s"),
  /** A node that hosts singletons or shard coordinators is killed, paused or isolated. */
  SINGLETON_LOST("a node with singletons is killed, paused or isolated for %2$s"),
  /**
   * All seed nodes are killed at once, regardless of how many nodes may be down, and restart
   * together. They can form a second cluster that never merges with the first. {@link
   * Nemesis#cluster()} does not include this fault.
   */
  SEEDS_RESTART("all seed nodes are killed, and stay down for %2$s"),

  /**
   * Packets are dropped silently: those of one node, across a partition, on one link or on all
   * links. After the repair, each link waits for its next TCP retransmission, which can take as
   * long again as the fault, up to 120 s, and can come after the nemesis has ended. Neither {@link
   * Nemesis#chaos()} nor {@link Nemesis#cluster()} includes this fault.
   *
   * @see dev.troupe.simulation.network.Network#blackhole
   */
  BLACKHOLE("the network silently drops packets for %2$s");

  /**
   * A node loses power, and restarts with the data that survived on its disk. Its name in failure
   * reports and replay flags is {@code CRASH}, so that existing seeds replay unchanged. A {@code
   * case} label and {@link #valueOf} need that name too.
   */
  public static final Fault POWER_CUT = CRASH;

  /** Formats the node, the duration and the receiver of a link, to explain a failure. */
  final String description;

  Fault(String description) {
    this.description = description;
  }

  /** Returns whether the timeline shows the fault by its effects on processes and links. */
  boolean isEvident() {
    return needsCluster()
        || List.of(POWER_CUT, KILL, PAUSE, PARTITION, ONE_WAY_CUT, HELD_LINK, BLACKHOLE)
            .contains(this);
  }

  boolean needsCluster() {
    return this == ROLLING_RESTART || this == SINGLETON_LOST || this == SEEDS_RESTART;
  }

  boolean affectsOneNode() {
    return compareTo(SLOW_CPU) <= 0 || this == CLOCK_JUMP;
  }
}

package dev.troupe.harness.world;

import com.typesafe.config.Config;
import dev.troupe.core.trace.TraceEvent;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A running system and everything that a script can do to it. It is implemented by processes on
 * this machine and by the simulation.
 *
 * <p>A world has one event loop. Tasks, trace listeners and responses to clients run on it one at a
 * time, so a history recorded there has one total order. Call every method from that loop, or
 * before the first call of {@link #runUntil}.
 */
public interface World extends AutoCloseable {

  /** The stable ids of all nodes, in the order of the lanes in a report. */
  List<String> nodes();

  /**
   * Starts every node and returns when all of them are ready.
   *
   * @throws WorldException naming the node that did not come up, and where its log is
   */
  void start();

  /** Kills a node. Its data remains. */
  void crash(String node);

  /** Kills a node and discards the data that it had not fsynced, even if it was already down. */
  void cutPower(String node);

  /** Stops a node gracefully, unless it is down. It leaves its cluster, exits and is restarted. */
  void leave(String node);

  /** Restarts a crashed node with the same data. */
  void restart(String node);

  /** Pauses a node, as a long garbage collection would. */
  void pause(String node);

  /** Resumes a paused node. All overdue timers fire at once. */
  void resume(String node);

  /** Applies a rule to the messages from {@code from} to {@code to}, in this direction only. */
  void link(String from, String to, LinkRule rule);

  /** Steps a node's wall clock forward, or back if negative. The offset survives restarts. */
  void jumpClock(String node, Duration by);

  /**
   * Sets the rate of a node's wall clock and monotonic clock: 1 is normal, and 1.05 gains one
   * second in twenty. The rate survives restarts.
   */
  void driftClocks(String node, double rate);

  /** Sets the condition of a node's disk. It survives restarts. */
  void disk(String node, DiskCondition condition);

  /**
   * Damages, copies or replaces the files on a node's disk.
   *
   * @param change if it {@linkplain DiskChange#replacesDisk replaces the disk}, the node must be
   *     down; to restore a backup, the node must have one
   * @throws WorldException if there is no data to damage, or the files cannot be changed
   */
  void changeDisk(String node, DiskChange change);

  /**
   * Overrides settings of one node, from its next start on.
   *
   * @throws WorldException if the world can already tell that the node would reject them
   */
  void reconfigure(String node, Config settings);

  /**
   * Starts or ends a failure of a node's application code.
   *
   * @throws WorldException on real JVMs, or if there is no running actor to restart
   */
  void failUserCode(String node, UserCodeFault fault, boolean on);

  /** Starts or ends a period in which clients send no new requests. */
  void idle(boolean on);

  /** Returns whether clients should send no new requests now. */
  boolean isIdle();

  /** Returns the monotonic time since this world was created. */
  Duration now();

  /** Returns the current time on the clock of the trace events, in microseconds since the epoch. */
  long traceMicros();

  /** Runs a task on the loop after the delay. */
  void after(Duration delay, Runnable task);

  /** Runs a task on the loop as soon as possible. May be called from any thread. */
  void post(Runnable task);

  /** Calls the listener on the loop for each trace event of each node, in the order of arrival. */
  void onTrace(Consumer<TraceEvent> listener);

  /** Records all messages between the nodes from {@link #start} on. Off by default, for speed. */
  void watchMessages();

  /** Returns the messages recorded so far; none without {@link #watchMessages}. */
  Traffic traffic();

  /**
   * Runs the loop until the condition holds or the limit has passed.
   *
   * @return whether the condition held
   */
  boolean runUntil(BooleanSupplier condition, Duration limit);

  /** Stops every node and releases all resources. Idempotent. */
  @Override
  void close();
}

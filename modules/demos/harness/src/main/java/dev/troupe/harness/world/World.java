package dev.troupe.harness.world;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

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

  /**
   * Keeps a node out of {@link #start}, so that its name and address are new to the others when
   * {@link #restart} starts it. Until then, only {@link FaultAction.Reconfigure} applies to it.
   */
  default void reserve(String node) {
    throw new WorldException("This world cannot add a node later");
  }

  /**
   * Injects a fault, or heals it if {@code active} is false. Only faults of the process and of
   * application code are healed this way: a clock rate or a disk condition replaces the previous
   * one. To replace its disk, the node must be down. A node that leaves is restarted.
   *
   * @throws WorldException if this world does not support the fault, or it has nothing to affect
   */
  void apply(String node, FaultAction action, boolean active);

  /** Injects a fault; see {@link #apply}. */
  default void inject(String node, FaultAction action) {
    apply(node, action, true);
  }

  /** Injects {@link ProcessFault#CRASH}. */
  default void crash(String node) {
    inject(node, ProcessFault.CRASH);
  }

  /** Restarts a crashed node with the same data. */
  default void restart(String node) {
    apply(node, ProcessFault.CRASH, false);
  }

  /** Pauses a node, as a long garbage collection would. */
  default void pause(String node) {
    inject(node, ProcessFault.PAUSE);
  }

  /** Resumes a paused node. All overdue timers fire at once. */
  default void resume(String node) {
    apply(node, ProcessFault.PAUSE, false);
  }

  /** Applies a rule to the messages from {@code from} to {@code to}, in this direction only. */
  void link(String from, String to, LinkRule rule);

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

  /** Reports an event of the clients to the trace listeners, as if this node had emitted it. */
  default void report(String node, String what, Object... details) {}

  /**
   * Returns the application's messages and writes that led to a failure, if it has recorded them.
   *
   * @param isOfInterest selects times whose messages are shown in any case
   */
  default List<String> explain(String failure, Predicate<Duration> isOfInterest) {
    return List.of();
  }

  /** Returns what a reader of any verdict should know about the run. */
  default List<String> notes() {
    return List.of();
  }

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

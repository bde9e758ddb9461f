package dev.troupe.coordination.lock;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.QueueClass;
import dev.troupe.coordination.lease.Lease;
import java.util.List;

/** The protocol of locks. A lock with several permits ({@code places}) is a semaphore. */
public final class Lock {

  private Lock() {}

  /** A command that changes a lock. */
  public sealed interface Command<R> extends Change<R> {
    String name();
  }

  /** The result of an attempt to acquire a lock. */
  public sealed interface Reply {}

  /**
   * Acquires a permit, or joins the queue. Locks are reentrant: a lease that already holds the lock
   * must release it once more. That includes a retry after an unknown outcome.
   *
   * @param lease the holder; when it ends, the permit is released
   * @param note describes the holder to other clients, for example by its address
   * @param places the number of permits, which must be the same in all requests while the lock is
   *     in use
   * @param queue whether to join the queue if no permit is free
   * @param delay the lock delay in milliseconds, at most one day. If the lease ends without a
   *     release, the permit stays unassigned for this long, so that the holder's in-flight requests
   *     can arrive
   */
  public record Acquire(String name, long lease, String note, int places, boolean queue, long delay)
      implements Command<Reply>, Lease.Bound {

    /** Acquires a lock with one permit, and joins the queue if it is held. */
    public Acquire(String name, long lease, String note) {
      this(name, lease, note, 1, true, 0);
    }
  }

  /**
   * The lease holds the lock until it releases it or ends.
   *
   * @param token the fencing token, which is higher than that of every earlier holder
   */
  public record Acquired(long token) implements Reply {}

  /**
   * The lease has joined the queue. Wait with {@link AwaitTurn}.
   *
   * @param ahead the number of waiters before it
   */
  public record Queued(long ticket, int ahead) implements Reply {}

  /** No permit is free, and the request did not ask to join the queue. */
  public record Busy(List<Holder> holders) implements Reply {}

  /** The ticket neither waits nor holds the lock, because its lease ended or released it. */
  public record Gone() implements Reply {}

  /**
   * Waits until the ticket is served. The reply is {@link Acquired} or {@link Gone}. A timeout
   * leaves the ticket in the queue.
   *
   * @param ticket from {@link Queued}
   */
  public record AwaitTurn(String name, long ticket) implements Awaited<Reply> {
    @Override
    public String topic() {
      return Lock.turnTopic(name, ticket);
    }
  }

  /** The topic that wakes an {@link AwaitTurn} when its ticket leaves the queue. */
  static String turnTopic(String name, long ticket) {
    return "turn/" + ticket + "/" + name;
  }

  /** Releases one acquisition by this lease, or removes the lease from the queue. */
  public record Release(String name, long lease) implements Command<Released> {
    @Override
    public QueueClass queueClass() {
      return QueueClass.DRAINING;
    }
  }

  /**
   * The reply to {@link Release}.
   *
   * @param left the number of acquisitions that the lease has not released yet
   */
  public record Released(int left) {}

  /** Returns the holders of a lock. */
  public record Look(String name) implements Ask<View> {}

  /** Waits until the holders differ from those of an earlier view. */
  public record Observe(String name, View seen) implements Awaited<View> {
    @Override
    public String topic() {
      return Lock.holdersTopic(name);
    }
  }

  /** The topic that wakes an {@link Observe} when the holders may have changed. */
  static String holdersTopic(String name) {
    return "lock/" + name;
  }

  /**
   * The state of a lock.
   *
   * @param holders as many as fit into a message, which is about 1,500 with short notes
   * @param asOf higher in a newer view
   */
  public record View(List<Holder> holders, int waiting, long asOf) {}

  public record Holder(long lease, String note, long token) {}

  /**
   * Returns the holders and the waiters of a lock. During a rolling upgrade, an older leader may
   * reject it.
   *
   * @param after the last ticket of the previous page, or 0
   * @param most the maximum number of waiters
   */
  public record Browse(String name, long after, int most) implements Ask<Page> {}

  /**
   * A {@link View} with a page of the waiters.
   *
   * @param queue in the order in which they are served; fewer than requested if they do not fit
   *     into a message
   */
  public record Page(List<Holder> holders, int waiting, long asOf, List<Waiter> queue) {}

  /**
   * A lease in the queue.
   *
   * @param left the milliseconds until the lease expires unless it is renewed
   */
  public record Waiter(long ticket, long lease, String note, long left) {}
}

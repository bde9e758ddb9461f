package dev.troupe.coordination.lease;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.QueueClass;
import java.util.List;

/**
 * The protocol of leases. Locks, leadership, keys, job claims and rate limit shares are attached to
 * a lease, and are released when it ends.
 */
public final class Lease {

  private Lease() {}

  /** A command that changes leases. */
  public sealed interface Command<R> extends Change<R> {}

  /** A command that is rejected if its lease has ended. */
  public interface Bound {
    long lease();
  }

  /**
   * Grants a lease that expires unless it is renewed.
   *
   * @param owner describes the holder to operators
   * @param millis the TTL, from 100 ms to one year. The holder must measure it from when it sent
   *     this request
   */
  public record Grant(String owner, long millis) implements Command<Granted> {}

  /**
   * A new lease.
   *
   * @param lease its id, which is never reused
   */
  public record Granted(long lease) {}

  /** Renews leases for their full TTL, all with one log entry. */
  public record Renew(List<Long> leases) implements Command<Renewed> {

    public Renew {
      leases = List.copyOf(leases);
    }

    @Override
    public QueueClass queueClass() {
      return QueueClass.RENEWAL;
    }
  }

  /**
   * The reply to {@link Renew}.
   *
   * @param ended the leases that had already ended, and were not renewed
   */
  public record Renewed(List<Long> ended) {}

  /** Ends a lease immediately. */
  public record Revoke(long lease) implements Command<Revoked> {
    @Override
    public QueueClass queueClass() {
      return QueueClass.DRAINING;
    }
  }

  /**
   * The reply to {@link Revoke}.
   *
   * @param lived whether the lease existed until now
   */
  public record Revoked(boolean lived) {}

  /**
   * Lists leases in the order of their ids.
   *
   * @param after the last id of the previous page, or 0
   * @param most the maximum number of leases; a page has fewer if they do not fit into a message
   */
  public record Browse(long after, int most) implements Ask<Page> {}

  public record Page(List<Details> leases, int total) {}

  /**
   * One lease.
   *
   * @param left the milliseconds until it expires, as of the latest log entry
   */
  public record Details(long lease, String owner, long millis, long left) {}
}
